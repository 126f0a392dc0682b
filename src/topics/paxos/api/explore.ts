import { BadInput } from '#core/command.ts';
import { assertKnownOptions, readChoice, readInteger, readSwitch } from '#core/options.ts';
import { exploreAll, SEARCH_BYTES } from '#core/search/explore.ts';
import type { CheckResult } from '#core/search/packed/breadth-first.ts';
import {
  assertComplete,
  createLimitError,
  createSearchReport,
  type LimitOptions,
  readLimits,
} from '#core/search/search-command.ts';
import { runToEnd } from '#core/slices.ts';
import { checkModel, TooLarge } from '../engine/packed/check.ts';
import { getInvariants } from '../engine/spec/invariants.ts';
import { createModelConfig, getMajoritySize, listMembers } from '../engine/spec/model-config.ts';
import { memberName, valueName } from '../engine/spec/names.ts';
import {
  BROKEN_RULES,
  type BrokenRule,
  type ModelConfig,
  NONE,
  type SpecAction,
} from '../engine/spec/types.ts';
import { ballotVoteEngine } from '../engine/voting-specs/ballot-vote.ts';
import { getVotesKey, type VotesAction, type VotesEngine } from '../engine/voting-specs/votes.ts';
import { votingEngine } from '../engine/voting-specs/voting.ts';

const VOTING_ENGINES: Readonly<Record<string, VotesEngine>> = {
  voting: votingEngine,
  'ballot-vote': ballotVoteEngine,
};
/** State limit for the voting models without `maxStates`; takes a few seconds. */
const DEFAULT_MAX_VOTING_STATES = 300_000;
export const MODELS = ['paxos', 'voting', 'ballot-vote'] as const;

type SearchResult = CheckResult<SpecAction | VotesAction> & {
  readonly invariants: readonly string[];
};

export interface ExploreOptions extends LimitOptions {
  /** Number of acceptors, 1 to 9. Default: 3. */
  readonly acceptors?: number;
  /** Number of values, 1 to 5. Default: 2. */
  readonly values?: number;
  /** Number of ballots, 1 to 16. Default: 2. */
  readonly ballots?: number;
  /** Size of a phase 1 quorum. Default: a majority. */
  readonly quorum1?: number;
  /** Size of a phase 2 quorum. Default: a majority. */
  readonly quorum2?: number;
  /** Whether states that differ only in names count once. */
  readonly symmetry?: boolean;
  /** Rule to switch off. */
  readonly break?: BrokenRule;
  /** Default: `paxos`. */
  readonly model?: (typeof MODELS)[number];
  /** Whether to search unpacked states, and check every invariant. */
  readonly plain?: boolean;
}

/** Counts the states of a small Paxos model, and searches them for two chosen values. */
export function explore(options: ExploreOptions = {}) {
  assertKnownOptions(options, [
    'acceptors',
    'values',
    'ballots',
    'quorum1',
    'quorum2',
    'symmetry',
    'break',
    'model',
    'plain',
    'maxStates',
    'maxMib',
  ]);
  const board = readModelConfig(options);
  const model = readChoice(options, 'model', MODELS) ?? 'paxos';
  const engine = VOTING_ENGINES[model];
  const startTime = performance.now();
  const result = engine ? searchVotingSpec(engine, board, options) : searchPaxos(board, options);
  const seconds = (performance.now() - startTime) / 1000;
  return createSearchReport(model, result.invariants, result, seconds, formatAction).output;
}

function readModelConfig(options: ExploreOptions): ModelConfig {
  const acceptors = readInteger(options, 'acceptors', 3, { min: 1, max: 9 });
  const values = readInteger(options, 'values', 2, { min: 1, max: 5 });
  const ballots = readInteger(options, 'ballots', 2, { min: 1, max: 16 });
  const quorum = (name: 'quorum1' | 'quorum2') => {
    const size = readInteger(options, name, getMajoritySize(acceptors), { min: 1, max: 9 });
    if (size <= acceptors) return size;
    throw new BadInput(`\`${name}\` ${size} exceeds the number of acceptors, ${acceptors}.`);
  };
  const broken = readChoice(options, 'break', BROKEN_RULES);
  const sizes = { quorum1: quorum('quorum1'), quorum2: quorum('quorum2') };
  return createModelConfig({ acceptors, values, ballots, ...sizes, broken });
}

function searchPaxos(board: ModelConfig, options: ExploreOptions): SearchResult {
  const symmetry = readSwitch(options, 'symmetry');
  const plain = readSwitch(options, 'plain');
  if (symmetry && plain) throw new BadInput('`symmetry` cannot be combined with `plain`.');
  const limits = readLimits(options);
  try {
    const result = runToEnd(
      checkModel(board, { symmetry, plain, defaultMaxBytes: SEARCH_BYTES, ...limits }),
    );
    assertComplete(result, limits);
    return { ...result, invariants: plain ? Object.keys(getInvariants(board)) : ['agreement'] };
  } catch (error) {
    if (error instanceof RangeError) throw new BadInput(error.message);
    throw error instanceof TooLarge ? createLimitError(error.message) : error;
  }
}

function searchVotingSpec(
  engine: VotesEngine,
  board: ModelConfig,
  options: ExploreOptions,
): SearchResult {
  for (const option of ['break', 'symmetry', 'plain'] as const) {
    if (!options[option]) continue;
    throw new BadInput(`\`${option}\` works only with \`model\` paxos.`);
  }
  const limits = readLimits(options);
  const search = { stateKey: getVotesKey, maxStates: DEFAULT_MAX_VOTING_STATES, ...limits };
  const result = exploreAll(engine, board, 0, search);
  assertComplete(result, limits);
  return { ...result, depth: result.levels.length, invariants: Object.keys(engine.invariants) };
}

/** Step of a counterexample, with acceptors and values by name. */
export interface ExploreMove {
  readonly type: (SpecAction | VotesAction)['type'];
  readonly ballot?: number;
  readonly acceptor?: string;
  readonly value?: string;
  readonly quorum?: readonly string[];
  readonly because?: string | null;
}

function formatAction(action: SpecAction | VotesAction): ExploreMove {
  const { type } = action;
  return {
    type,
    ...('ballot' in action ? { ballot: action.ballot } : {}),
    ...('acceptor' in action ? { acceptor: memberName(action.acceptor) } : {}),
    ...('value' in action ? { value: valueName(action.value) } : {}),
    ...('quorum' in action ? { quorum: listMembers(action.quorum).map(memberName) } : {}),
    ...('because' in action
      ? { because: action.because === NONE ? null : memberName(action.because) }
      : {}),
  };
}
