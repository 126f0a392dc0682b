import { BadInput, type CliCommand, parseChoiceOption } from '#core/command.ts';
import { defineCommand, readChoice, readInteger } from '#core/options.ts';
import { SEARCH_BYTES } from '#core/search/explore.ts';
import {
  assertComplete,
  createSearchReport,
  LIMIT_OPTIONS,
  type LimitOptions,
  readLimits,
} from '#core/search/search-command.ts';
import { runToEnd } from '#core/slices.ts';
import { createPlayCommand } from '#paste/games/command.ts';
import { Unreadable } from '#paste/reading.ts';
import { boardEngine } from '../engine/board/board-engine.ts';
import type { ReplayResult } from '../engine/etcd/run-steps.ts';
import { InvalidRecording } from '../engine/etcd/script.ts';
import { formatServer } from '../engine/format.ts';
import { INVARIANT_IDS } from '../engine/invariants.ts';
import { type CheckOptions, packedSearch } from '../engine/packed/search.ts';
import {
  BROKEN_RULES,
  type BrokenRule,
  type RaftAction,
  type RaftConfig,
} from '../engine/types.ts';
import { notation } from '../games/text-game.ts';
import { MAX_BYTES, replayRecording } from '../paste/recorded-run.ts';

type ExploreOptions = LimitOptions & Readonly<Record<string, unknown>>;

const exploreCommand = defineCommand<ExploreOptions>({
  name: 'explore',
  summary: 'Visit every state of a small Raft model, and check that no committed entry is lost.',
  arguments: [],
  options: [
    { flag: '--servers', value: 'n', summary: 'number of servers (default: 3)' },
    { flag: '--terms', value: 'n', summary: 'highest term number (default: 2)' },
    { flag: '--log', value: 'n', summary: 'maximum log length (default: 1)' },
    { flag: '--requests', value: 'n', summary: 'number of client requests (default: 1)' },
    { flag: '--restarts', value: null, summary: 'let candidates and leaders restart' },
    {
      flag: '--members',
      value: 'way',
      summary: 'allow membership changes: single (one server at a time) or joint',
    },
    {
      flag: '--break',
      value: 'rule',
      summary: `introduce one bug: ${BROKEN_RULES.join(', ')}`,
    },
    {
      flag: '--until',
      value: 'loss',
      summary:
        'check only one invariant: one-leader (election safety), doomed (leader completeness), two-truths (state machine safety) or stale-read (no stale reads)',
    },
    {
      flag: '--symmetry',
      value: null,
      summary: 'treat states as equal if they differ only in the names of servers',
    },
    {
      flag: '--tidy',
      value: null,
      summary: 'shrink the search by discarding messages that no server can accept',
    },
    { flag: '--without-news', value: null, summary: 'do not send the commit index to followers' },
    ...LIMIT_OPTIONS,
  ],
  run(options, _, context) {
    const config = parseConfig(options);
    const until = readChoice(options, 'until', INVARIANT_IDS);
    const invariants = until ? [until] : INVARIANT_IDS;
    const symmetry = options.symmetry === true;
    const pruneMessages = options.tidy === true;
    const commitMessages = options.withoutNews !== true;
    const limits = readLimits(options);
    const startMs = context.now();
    const result = runSearch(config, {
      symmetry,
      pruneMessages,
      commitMessages,
      invariants,
      maxBytes: SEARCH_BYTES,
      ...limits,
    });
    assertComplete(result, limits);
    return createSearchReport(
      'raft',
      invariants,
      result,
      (context.now() - startMs) / 1000,
      withServerNames,
    );
  },
});

function runSearch(config: RaftConfig, options: CheckOptions) {
  try {
    return runToEnd(packedSearch(config, options));
  } catch (error) {
    throw error instanceof RangeError ? new BadInput(error.message) : error;
  }
}

function parseConfig(options: ExploreOptions): RaftConfig {
  const broken = readChoice(options, 'break', BROKEN_RULES);
  const restarts = options.restarts === true;
  if (!restarts && (broken === 'forget-vote' || broken === 'answer-before-disk')) {
    throw new BadInput(`--break ${broken} has an effect only at a restart: add --restarts.`);
  }
  return {
    servers: readInteger(options, 'servers', 3, { min: 1, max: 5 }),
    terms: readInteger(options, 'terms', 2, { min: 1, max: 6 }),
    places: readInteger(options, 'log', 1, { min: 1, max: 5 }),
    requests: readInteger(options, 'requests', 1, { min: 0, max: 9 }),
    restarts,
    members: readChoice(options, 'members', ['single', 'joint']),
    broken,
  };
}

/** Replaces the server numbers in an action with letters. */
function withServerNames({ type, server, ...rest }: RaftAction) {
  const from = 'from' in rest ? { from: formatServer(rest.from) } : {};
  return { type, server: formatServer(server), ...rest, ...from };
}

const replayCommand: CliCommand = {
  name: 'replay',
  summary:
    'Replay a recording of etcd’s Raft library, and report the first difference from our simulation.',
  arguments: [
    {
      name: 'file',
      summary: 'a test script or an NDJSON trace of etcd’s library, or - for standard input',
    },
  ],
  options: [
    {
      flag: '--break',
      value: 'rule',
      summary: 'introduce one bug into the simulation, to test whether the replay detects it',
    },
  ],
  async run(input, context) {
    const bytes = await context.readFile(input.arguments.file!, MAX_BYTES);
    const { compared, mismatches } = runReplay(
      bytes,
      parseChoiceOption(input, 'break', BROKEN_RULES),
    );
    const mismatchCount = new Set(mismatches.map(({ line }) => line)).size;
    const [first = null] = mismatches;
    return { output: { compared, same: compared - mismatchCount, first }, passed: first === null };
  },
};

function runReplay(bytes: Uint8Array, broken: BrokenRule | null): ReplayResult {
  try {
    return runToEnd(replayRecording(bytes, broken));
  } catch (error) {
    throw error instanceof InvalidRecording || error instanceof Unreadable
      ? new BadInput(error.message)
      : error;
  }
}

const playCommand = createPlayCommand(notation, (game) =>
  game.report().moves.map(({ line, move, state, events }) => ({
    line,
    move,
    says: boardEngine.caption(state, events),
  })),
);

export const commands: readonly CliCommand[] = [exploreCommand, replayCommand, playCommand];
