import { exploreAll } from '../../lab/explore.ts';
import type { CheckResult } from '../../lab/packed/breadth-first.ts';
import {
  assertComplete,
  createLimitError,
  createSearchReport,
  LIMIT_OPTIONS,
  parseLimits,
} from '../../lab/search-command.ts';
import { runToEnd } from '../../lab/slices.ts';
import {
  BadInput,
  type CliCommand,
  type CommandInput,
  parseChoiceOption,
  parseIntegerOption,
} from '../../lab/topic.ts';
import { checkBoard, TooLarge } from './engine/packed/check.ts';
import { ballotVoteEngine } from './engine/rungs/ballot-vote.ts';
import { identifyVotes, type VotesAction, type VotesEngine } from './engine/rungs/votes.ts';
import { votingEngine } from './engine/rungs/voting.ts';
import { boardOf, majorityOf, membersOf } from './engine/spec/board.ts';
import { chosenAt } from './engine/spec/chosen.ts';
import { invariantsFor } from './engine/spec/invariants.ts';
import { type Board, BROKEN_RULES, NONE, type SpecAction } from './engine/spec/types.ts';
import { memberName, valueName } from './engine/spec/words.ts';
import { linkOf, playText, type TextGame } from './text-game.ts';

const RUNGS: Readonly<Record<string, VotesEngine>> = {
  voting: votingEngine,
  'ballot-vote': ballotVoteEngine,
};
/** States of a model of votes alone that are searched without being told how many: some seconds. */
const MOST_WITHOUT_LIMIT = 300_000;
const MODELS = ['paxos', ...Object.keys(RUNGS)];

type Found = CheckResult<SpecAction | VotesAction> & { readonly invariants: readonly string[] };

const exploring: CliCommand = {
  name: 'explore',
  summary: 'Counts every state of a small board as TLC does, and looks for two chosen values.',
  arguments: [],
  options: [
    { flag: '--acceptors', value: 'n', summary: 'members, 3 unless told' },
    { flag: '--values', value: 'n', summary: 'values, 2 unless told' },
    { flag: '--ballots', value: 'n', summary: 'ballots, 2 unless told: 0 and 1' },
    { flag: '--quorum1', value: 'n', summary: 'promises for a proposal, a majority unless told' },
    { flag: '--quorum2', value: 'n', summary: 'votes that choose, a majority unless told' },
    { flag: '--symmetry', value: null, summary: 'states that differ in names alone are one' },
    { flag: '--break', value: 'rule', summary: `one of ${BROKEN_RULES.join(', ')}` },
    { flag: '--model', value: 'name', summary: `${MODELS.join(', ')}; paxos unless told` },
    { flag: '--plain', value: null, summary: 'search the plain engine, with every invariant' },
    ...LIMIT_OPTIONS,
  ],
  async run(input, context) {
    const board = boardFrom(input);
    const model = parseChoiceOption(input, 'model', MODELS) ?? 'paxos';
    const rung = RUNGS[model];
    const begun = context.now();
    const found = rung ? searchRung(rung, board, input) : searchPaxos(board, input);
    const seconds = (context.now() - begun) / 1000;
    return createSearchReport(model, found.invariants, found, seconds, readable);
  },
};

function boardFrom(input: CommandInput): Board {
  const acceptors = parseIntegerOption(input, 'acceptors', 3, { min: 1, max: 9 });
  const values = parseIntegerOption(input, 'values', 2, { min: 1, max: 5 });
  const ballots = parseIntegerOption(input, 'ballots', 2, { min: 1, max: 16 });
  const quorum = (name: string) => {
    const size = parseIntegerOption(input, name, majorityOf(acceptors), { min: 1, max: 9 });
    if (size <= acceptors) return size;
    throw new BadInput(`--${name} ${size} is more than the ${acceptors} members there are.`);
  };
  const broken = parseChoiceOption(input, 'break', BROKEN_RULES);
  const sizes = { quorum1: quorum('quorum1'), quorum2: quorum('quorum2') };
  return boardOf({ acceptors, values, ballots, ...sizes, broken });
}

function searchPaxos(board: Board, input: CommandInput): Found {
  const symmetry = input.options.symmetry === true;
  const plain = input.options.plain === true;
  if (symmetry && plain)
    throw new BadInput('--symmetry goes with the packed search, not with --plain.');
  const limits = parseLimits(input);
  try {
    const found = runToEnd(checkBoard(board, { symmetry, plain, ...limits }));
    assertComplete(found, limits);
    return { ...found, invariants: plain ? Object.keys(invariantsFor(board)) : ['agreement'] };
  } catch (error) {
    if (error instanceof RangeError) throw new BadInput(error.message);
    throw error instanceof TooLarge ? createLimitError(error.message) : error;
  }
}

function searchRung(engine: VotesEngine, board: Board, input: CommandInput): Found {
  for (const option of ['break', 'symmetry', 'plain'] as const) {
    if (input.options[option] === undefined) continue;
    throw new BadInput(`--${option} goes with the model paxos alone.`);
  }
  const limits = parseLimits(input);
  const options = { stateKey: identifyVotes, maxStates: MOST_WITHOUT_LIMIT, ...limits };
  const found = exploreAll(engine, board, 0, options);
  assertComplete(found, limits);
  return { ...found, depth: found.levels.length, invariants: Object.keys(engine.invariants) };
}

/** A move with members and values by name, and sets as lists. */
function readable(action: SpecAction | VotesAction) {
  const { type } = action;
  return {
    type,
    ...('ballot' in action ? { ballot: action.ballot } : {}),
    ...('acceptor' in action ? { acceptor: memberName(action.acceptor) } : {}),
    ...('value' in action ? { value: valueName(action.value) } : {}),
    ...('quorum' in action ? { quorum: membersOf(action.quorum).map(memberName) } : {}),
    ...('because' in action
      ? { because: action.because === NONE ? null : memberName(action.because) }
      : {}),
  };
}

/** Far more than a game has, and little enough to be read at once. */
const LONGEST_GAME = 100_000;

const playing: CliCommand = {
  name: 'play',
  summary: 'Plays a game that is written down, and says what each move made possible or lost.',
  arguments: [
    { name: 'game', summary: 'a text file with a move a line, or - for what is typed in' },
  ],
  options: [
    {
      flag: '--site',
      value: 'address',
      summary: 'where the link is to lead; http://localhost:4321 unless told',
    },
  ],
  async run(input, context) {
    const bytes = await context.readFile(input.arguments.game!);
    if (bytes.length > LONGEST_GAME) throw new BadInput('That is too long for a game.');
    const played = readGame(new TextDecoder().decode(bytes));
    const { moves, refused, state } = played;
    const site = input.options.site ?? 'http://localhost:4321';
    const link = linkOf(played);
    const won = [...new Set(chosenAt(state.spec).map(({ value }) => valueName(value)))];
    const output = { moves, refused, won, link: link && `${site}${link}` };
    return { output, passed: refused === null && won.length < 2 };
  },
};

function readGame(text: string): TextGame {
  try {
    return playText(text);
  } catch (error) {
    throw new BadInput((error as Error).message);
  }
}

export const commands: readonly CliCommand[] = [exploring, playing];
