import { createLinkParameters, MAX_RUN_TEXT } from '../../lab/link.ts';
import {
  createMainRun,
  type Deviation,
  getBranch,
  openRun,
  openTimeline,
} from '../../lab/timeline.ts';
import { listProposableValues } from './engine/game/captions.ts';
import { gameEngine } from './engine/game/engine.ts';
import { MAX_MODEL_SIZE } from './engine/game/fields.ts';
import { getLeader } from './engine/game/messages.ts';
import { rules } from './engine/game/rules.ts';
import { parseScriptLines, type ScriptLine } from './engine/game/script.ts';
import type { GameAction, GameState } from './engine/game/types.ts';
import {
  createModelConfig,
  getMajoritySize,
  type ModelOptions,
} from './engine/spec/model-config.ts';
import { capitalize, memberName, valueName } from './engine/spec/names.ts';
import { findChoosingQuorums } from './engine/spec/safety.ts';
import { BROKEN_RULES } from './engine/spec/types.ts';
import { checkerScenario } from './small-scenarios.ts';

/** Executed move and its effects, as the `play` command prints it. */
interface MoveReport {
  readonly line: number;
  readonly move: string;
  /** Caption of the move. */
  readonly says: string;
  /** Sentences on the proposals that the move enabled. */
  readonly possible: readonly string[];
  /** Sentences on the values that can no longer be chosen. */
  readonly lost: readonly string[];
}

/** Result of playing a script. */
export interface TextGame {
  readonly moves: readonly MoveReport[];
  /** The first move that may not be made: the game ends before it. */
  readonly refused: {
    readonly line: number;
    readonly move: string;
    readonly title: string;
    readonly rule: string;
    readonly reasons: readonly string[];
  } | null;
  readonly state: GameState;
  /** The game as a branch of `checkerScenario`. */
  readonly deviations: readonly Deviation[];
}

/**
 * Plays a script in the format of `parseScript`. An optional first line configures the model:
 * `board 5 members, 2 colours, 4 ballots, 3 promises, 3 votes, without late-promises`, each part
 * optional. Throws an `Error` that names the line that cannot be parsed.
 */
export function playText(text: string): TextGame {
  const { size, script } = parseGame(text);
  const setUp: GameAction = { type: 'set-up', board: createModelConfig(size) };
  const applied: GameAction[] = [setUp];
  const moves: MoveReport[] = [];
  let state = gameEngine.step(gameEngine.init(checkerScenario.config, 0), setUp).state;
  let refused: TextGame['refused'] = null;
  for (const { line, action } of script.flatMap(({ actions, ...at }) =>
    actions.map((one) => ({ ...at, action: one })),
  )) {
    const move = gameEngine.describe(state, action);
    const refusal = rules.getRefusal(state, action);
    if (refusal) {
      const reasons = refusal.reasons.map((reason) => capitalize(reason.text));
      refused = { line, move, title: refusal.title, rule: refusal.rule, reasons };
      break;
    }
    const after = gameEngine.step(state, action);
    const caption = gameEngine.caption(after.state, after.events);
    moves.push({ line, move, says: caption, ...describeChanges(state, after.state) });
    applied.push(action);
    state = after.state;
  }
  return { moves, refused, state, deviations: applied.map((action, at) => ({ at, action })) };
}

/**
 * Creates a site-relative link to the last legal move; `null` if the run is too long for a link.
 */
export function createGameLink({ deviations }: TextGame): string | null {
  const timeline = openRun(openTimeline(checkerScenario), {
    ...createMainRun(checkerScenario),
    deviations,
  });
  const branch = getBranch(timeline, timeline.nextId - 1);
  const parameters = createLinkParameters(branch, deviations.length, checkerScenario.seed);
  if (parameters.get('a')!.length > MAX_RUN_TEXT) return null;
  return `/embed/paxos/${checkerScenario.id}/?${parameters}`;
}

interface ParsedGame {
  readonly size: ModelOptions;
  readonly script: readonly ScriptLine[];
}

function parseGame(text: string): ParsedGame {
  const lines = text.split('\n');
  const first = lines.findIndex((line) => line.trim() !== '');
  const misplacedHeader = lines.findIndex((line, i) => i > first && /^\s*board\b/.test(line));
  if (misplacedHeader >= 0)
    throw new Error(`Line ${misplacedHeader + 1} sets up the board, which has to come first.`);
  const hasHeader = first >= 0 && /^\s*board\b/.test(lines[first]!);
  const script = parseScriptLines(
    hasHeader ? lines.slice(first + 1) : lines,
    hasHeader ? first + 2 : 1,
  );
  const inferred = inferModelSize(script.flatMap(({ actions }) => actions));
  const size = hasHeader ? parseHeader(lines[first]!, first + 1, inferred) : inferred;
  if (script.length === 0) throw new Error('There is no move in it.');
  return { script, size };
}

/** Returns the smallest model with an odd number of members that covers all the actions. */
function inferModelSize(actions: readonly GameAction[]): ModelOptions {
  const max = (name: 'member' | 'value' | 'ballot') =>
    Math.max(
      -1,
      ...actions.map((action) => (name in action ? Number(Reflect.get(action, name)) : -1)),
    );
  const members = Math.max(3, max('member') + 1);
  return {
    acceptors: Math.min(MAX_MODEL_SIZE.acceptors, members + 1 - (members % 2)),
    values: Math.max(2, max('value') + 1),
    ballots: Math.max(2, max('ballot') + 1),
  };
}

const HEADER_FIELDS = {
  member: ['acceptors', MAX_MODEL_SIZE.acceptors],
  colour: ['values', 3],
  ballot: ['ballots', MAX_MODEL_SIZE.ballots],
  promise: ['quorum1', MAX_MODEL_SIZE.acceptors],
  vote: ['quorum2', MAX_MODEL_SIZE.acceptors],
} as const;

function parseHeader(text: string, line: number, inferred: ModelOptions): ModelOptions {
  let size: ModelOptions = inferred;
  for (const part of text.trim().slice('board'.length).split(',')) {
    const clause = part.trim();
    if (clause === '') continue;
    const [, rule] = /^without (.+)$/.exec(clause) ?? [];
    if (rule) {
      const broken = BROKEN_RULES.find((candidate) => candidate === rule);
      if (!broken) {
        throw new Error(
          `Line ${line} switches off “${rule}”, which is none of ${BROKEN_RULES.join(', ')}.`,
        );
      }
      size = { ...size, broken };
      continue;
    }
    const [, count, name] = /^(\d+) (member|colour|ballot|promise|vote)s?$/.exec(clause) ?? [];
    if (!count) {
      throw new Error(
        `Line ${line} says “${clause}”, and a board has members, colours, ballots, promises and votes.`,
      );
    }
    const [key, max] = HEADER_FIELDS[name as keyof typeof HEADER_FIELDS];
    const number = Number(count);
    if (number < 1 || number > max) {
      throw new Error(`Line ${line} asks for ${clause}, and 1 to ${max} are possible.`);
    }
    size = { ...size, [key]: number };
  }
  const needed = Math.max(size.quorum1 ?? 1, size.quorum2 ?? getMajoritySize(size.acceptors));
  if (needed <= size.acceptors) return size;
  throw new Error(`Line ${line} needs ${needed} of ${size.acceptors} members.`);
}

/** Describes the newly allowed proposals and the values that can no longer be chosen. */
function describeChanges(
  before: GameState,
  after: GameState,
): Pick<MoveReport, 'possible' | 'lost'> {
  const possible: string[] = [];
  const lost: string[] = [];
  for (let ballot = 0; ballot < after.config.board.ballots; ballot += 1) {
    const leader = memberName(getLeader(after, ballot));
    const allowedBefore = listProposableValues(before, ballot);
    const newlyAllowed = listProposableValues(after, ballot).filter(
      (value) => !allowedBefore.includes(value),
    );
    if (newlyAllowed.length > 0) {
      possible.push(
        `${leader} may propose ${formatValues(newlyAllowed, 'or')} in ballot ${ballot}.`,
      );
    }
    const listChoosable = ({ spec }: GameState) =>
      findChoosingQuorums(spec, ballot).flatMap((quorum, value) =>
        quorum === null ? [] : [value],
      );
    const now = listChoosable(after);
    const ruledOut = listChoosable(before).filter((value) => !now.includes(value));
    if (ruledOut.length === 0) continue;
    lost.push(
      now.length === 0 && ruledOut.length > 1
        ? `No colour can win in ballot ${ballot} any more.`
        : `${capitalize(formatValues(ruledOut, 'and'))} can no longer win in ballot ${ballot}.`,
    );
  }
  return { possible, lost };
}

function formatValues(values: readonly number[], conjunction: 'and' | 'or'): string {
  const names = values.map(valueName);
  if (names.length < 2) return names.join('');
  return `${names.slice(0, -1).join(', ')} ${conjunction} ${names.at(-1)}`;
}
