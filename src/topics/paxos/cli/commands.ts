import {
  BadInput,
  type CliCommand,
  type CommandInput,
  parseChoiceOption,
  parseIntegerOption,
} from '#core/command.ts';
import { exploreAll } from '#core/search/explore.ts';
import type { CheckResult } from '#core/search/packed/breadth-first.ts';
import {
  assertComplete,
  createLimitError,
  createSearchReport,
  LIMIT_OPTIONS,
  parseLimits,
} from '#core/search/search-command.ts';
import { runToEnd } from '#core/slices.ts';
import { createPlayCommand } from '#paste/games/command.ts';
import { checkModel, TooLarge } from '../engine/packed/check.ts';
import { getInvariants } from '../engine/spec/invariants.ts';
import { createModelConfig, getMajoritySize, listMembers } from '../engine/spec/model-config.ts';
import { memberName, valueName } from '../engine/spec/names.ts';
import { BROKEN_RULES, type ModelConfig, NONE, type SpecAction } from '../engine/spec/types.ts';
import { ballotVoteEngine } from '../engine/voting-specs/ballot-vote.ts';
import { getVotesKey, type VotesAction, type VotesEngine } from '../engine/voting-specs/votes.ts';
import { votingEngine } from '../engine/voting-specs/voting.ts';
import { reportMoves } from '../games/notation/report.ts';
import { notation } from '../games/text-game.ts';

const VOTING_ENGINES: Readonly<Record<string, VotesEngine>> = {
  voting: votingEngine,
  'ballot-vote': ballotVoteEngine,
};
/** State limit for the voting models without `--max-states`; takes a few seconds. */
const DEFAULT_MAX_VOTING_STATES = 300_000;
const MODELS = ['paxos', ...Object.keys(VOTING_ENGINES)];

type SearchResult = CheckResult<SpecAction | VotesAction> & {
  readonly invariants: readonly string[];
};

const exploreCommand: CliCommand = {
  name: 'explore',
  summary: 'Count the states of a small Paxos model, and search them for two chosen values.',
  arguments: [],
  options: [
    { flag: '--acceptors', value: 'n', summary: 'number of acceptors (default: 3)' },
    { flag: '--values', value: 'n', summary: 'number of values (default: 2)' },
    { flag: '--ballots', value: 'n', summary: 'number of ballots (default: 2)' },
    { flag: '--quorum1', value: 'n', summary: 'size of a phase 1 quorum (default: a majority)' },
    { flag: '--quorum2', value: 'n', summary: 'size of a phase 2 quorum (default: a majority)' },
    { flag: '--symmetry', value: null, summary: 'count states that differ only in names once' },
    { flag: '--break', value: 'rule', summary: `switch off one of ${BROKEN_RULES.join(', ')}` },
    { flag: '--model', value: 'name', summary: `${MODELS.join(', ')} (default: paxos)` },
    { flag: '--plain', value: null, summary: 'search unpacked states, and check every invariant' },
    ...LIMIT_OPTIONS,
  ],
  async run(input, context) {
    const board = parseModelConfig(input);
    const model = parseChoiceOption(input, 'model', MODELS) ?? 'paxos';
    const engine = VOTING_ENGINES[model];
    const startTime = context.now();
    const result = engine ? searchVotingSpec(engine, board, input) : searchPaxos(board, input);
    const seconds = (context.now() - startTime) / 1000;
    return createSearchReport(model, result.invariants, result, seconds, formatAction);
  },
};

function parseModelConfig(input: CommandInput): ModelConfig {
  const acceptors = parseIntegerOption(input, 'acceptors', 3, { min: 1, max: 9 });
  const values = parseIntegerOption(input, 'values', 2, { min: 1, max: 5 });
  const ballots = parseIntegerOption(input, 'ballots', 2, { min: 1, max: 16 });
  const quorum = (name: string) => {
    const size = parseIntegerOption(input, name, getMajoritySize(acceptors), { min: 1, max: 9 });
    if (size <= acceptors) return size;
    throw new BadInput(`--${name} ${size} exceeds the number of acceptors, ${acceptors}.`);
  };
  const broken = parseChoiceOption(input, 'break', BROKEN_RULES);
  const sizes = { quorum1: quorum('quorum1'), quorum2: quorum('quorum2') };
  return createModelConfig({ acceptors, values, ballots, ...sizes, broken });
}

function searchPaxos(board: ModelConfig, input: CommandInput): SearchResult {
  const symmetry = input.options.symmetry === true;
  const plain = input.options.plain === true;
  if (symmetry && plain) throw new BadInput('--symmetry cannot be combined with --plain.');
  const limits = parseLimits(input);
  try {
    const result = runToEnd(checkModel(board, { symmetry, plain, ...limits }));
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
  input: CommandInput,
): SearchResult {
  for (const option of ['break', 'symmetry', 'plain'] as const) {
    if (input.options[option] === undefined) continue;
    throw new BadInput(`--${option} works only with --model paxos.`);
  }
  const limits = parseLimits(input);
  const options = { stateKey: getVotesKey, maxStates: DEFAULT_MAX_VOTING_STATES, ...limits };
  const result = exploreAll(engine, board, 0, options);
  assertComplete(result, limits);
  return { ...result, depth: result.levels.length, invariants: Object.keys(engine.invariants) };
}

/** A move with members and values by name, and sets as lists. */
function formatAction(action: SpecAction | VotesAction) {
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

const playCommand = createPlayCommand(notation, reportMoves);

export const commands: readonly CliCommand[] = [exploreCommand, playCommand];
