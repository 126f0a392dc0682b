import { createLinkParameters, MAX_RUN_TEXT } from '../../lab/link.ts';
import {
  createMainRun,
  type Deviation,
  getBranch,
  openRun,
  openTimeline,
} from '../../lab/timeline.ts';
import { gameEngine } from './engine/game/engine.ts';
import { LARGEST } from './engine/game/fields.ts';
import { leaderOf } from './engine/game/messages.ts';
import { rules } from './engine/game/rules.ts';
import { type ScriptLine, scriptLines } from './engine/game/script.ts';
import type { GameAction, GameState } from './engine/game/types.ts';
import { mayPropose } from './engine/game/words.ts';
import { type BoardSize, boardOf, majorityOf } from './engine/spec/board.ts';
import { choosable } from './engine/spec/derived.ts';
import { BROKEN_RULES } from './engine/spec/types.ts';
import { capital, memberName, valueName } from './engine/spec/words.ts';
import { anyBoard } from './small-scenarios.ts';

/** A move of a game that was read, and what it changed. */
interface PlayedMove {
  readonly line: number;
  readonly move: string;
  readonly says: string;
  readonly possible: readonly string[];
  readonly lost: readonly string[];
}

export interface TextGame {
  readonly moves: readonly PlayedMove[];
  /** The first move that may not be made: the game ends before it. */
  readonly refused: {
    readonly line: number;
    readonly move: string;
    readonly title: string;
    readonly rule: string;
    readonly reasons: readonly string[];
  } | null;
  readonly state: GameState;
  /** The game as a branch of `anyBoard`. */
  readonly deviations: readonly Deviation[];
}

/**
 * Plays a game that somebody has written down, as `game()` reads it. Its first line may set up the
 * board: `board 5 members, 2 colours, 4 ballots, 3 promises, 3 votes, without late-promises`, all
 * of it optional. Throws an `Error` that names the line where one cannot be read.
 */
export function playText(text: string): TextGame {
  const { size, script } = read(text);
  const setUp: GameAction = { type: 'set-up', board: boardOf(size) };
  const taken: GameAction[] = [setUp];
  const moves: PlayedMove[] = [];
  let state = gameEngine.step(gameEngine.init(anyBoard.config, 0), setUp).state;
  let refused: TextGame['refused'] = null;
  for (const { line, action } of script.flatMap(({ actions, ...at }) =>
    actions.map((one) => ({ ...at, action: one })),
  )) {
    const move = gameEngine.describe(state, action);
    const refusal = rules.getRefusal(state, action);
    if (refusal) {
      const reasons = refusal.reasons.map((reason) => capital(reason.text));
      refused = { line, move, title: refusal.title, rule: refusal.rule, reasons };
      break;
    }
    const after = gameEngine.step(state, action);
    const says = gameEngine.caption(after.state, after.events);
    moves.push({ line, move, says, ...changes(state, after.state) });
    taken.push(action);
    state = after.state;
  }
  return { moves, refused, state, deviations: taken.map((action, at) => ({ at, action })) };
}

/** The address, on this site, of the game as far as it went; `null` where it is too long for one. */
export function linkOf({ deviations }: TextGame): string | null {
  const timeline = openRun(openTimeline(anyBoard), { ...createMainRun(anyBoard), deviations });
  const branch = getBranch(timeline, timeline.nextId - 1);
  const parameters = createLinkParameters(branch, deviations.length, anyBoard.seed);
  if (parameters.get('a')!.length > MAX_RUN_TEXT) return null;
  return `/embed/paxos/${anyBoard.id}/?${parameters}`;
}

interface Read {
  readonly size: BoardSize;
  readonly script: readonly ScriptLine[];
}

function read(text: string): Read {
  const lines = text.split('\n');
  const first = lines.findIndex((line) => line.trim() !== '');
  const late = lines.findIndex((line, i) => i > first && /^\s*board\b/.test(line));
  if (late >= 0) throw new Error(`Line ${late + 1} sets up the board, which has to come first.`);
  const own = first >= 0 && /^\s*board\b/.test(lines[first]!);
  const script = scriptLines(own ? lines.slice(first + 1) : lines, own ? first + 2 : 1);
  const least = smallestFor(script.flatMap(({ actions }) => actions));
  const size = own ? boardIn(lines[first]!, first + 1, least) : least;
  if (script.length === 0) throw new Error('There is no move in it.');
  return { script, size };
}

/** The smallest board of an odd number of members that has all that is named. */
function smallestFor(actions: readonly GameAction[]): BoardSize {
  const most = (name: 'member' | 'value' | 'ballot') =>
    Math.max(
      -1,
      ...actions.map((action) => (name in action ? Number(Reflect.get(action, name)) : -1)),
    );
  const members = Math.max(3, most('member') + 1);
  return {
    acceptors: Math.min(LARGEST.acceptors, members + 1 - (members % 2)),
    values: Math.max(2, most('value') + 1),
    ballots: Math.max(2, most('ballot') + 1),
  };
}

const PARTS = {
  member: ['acceptors', LARGEST.acceptors],
  colour: ['values', 3],
  ballot: ['ballots', LARGEST.ballots],
  promise: ['quorum1', LARGEST.acceptors],
  vote: ['quorum2', LARGEST.acceptors],
} as const;

function boardIn(text: string, line: number, least: BoardSize): BoardSize {
  let size: BoardSize = least;
  for (const part of text.trim().slice('board'.length).split(',')) {
    const said = part.trim();
    if (said === '') continue;
    const [, rule] = /^without (.+)$/.exec(said) ?? [];
    if (rule) {
      const broken = BROKEN_RULES.find((known) => known === rule);
      if (!broken) {
        throw new Error(
          `Line ${line} switches off “${rule}”, which is none of ${BROKEN_RULES.join(', ')}.`,
        );
      }
      size = { ...size, broken };
      continue;
    }
    const [, count, name] = /^(\d+) (member|colour|ballot|promise|vote)s?$/.exec(said) ?? [];
    if (!count) {
      throw new Error(
        `Line ${line} says “${said}”, and a board has members, colours, ballots, promises and votes.`,
      );
    }
    const [key, most] = PARTS[name as keyof typeof PARTS];
    const number = Number(count);
    if (number < 1 || number > most) {
      throw new Error(`Line ${line} asks for ${said}, and 1 to ${most} are possible.`);
    }
    size = { ...size, [key]: number };
  }
  const needed = Math.max(size.quorum1 ?? 1, size.quorum2 ?? majorityOf(size.acceptors));
  if (needed <= size.acceptors) return size;
  throw new Error(`Line ${line} needs ${needed} of ${size.acceptors} members.`);
}

/** What may be proposed now and could not before, and what can win no more. */
function changes(before: GameState, after: GameState): Pick<PlayedMove, 'possible' | 'lost'> {
  const possible: string[] = [];
  const lost: string[] = [];
  for (let ballot = 0; ballot < after.config.board.ballots; ballot += 1) {
    const leader = memberName(leaderOf(after, ballot));
    const could = mayPropose(before, ballot);
    const may = mayPropose(after, ballot).filter((value) => !could.includes(value));
    if (may.length > 0) {
      possible.push(`${leader} may propose ${named(may, 'or')} in ballot ${ballot}.`);
    }
    const open = ({ spec }: GameState) =>
      choosable(spec, ballot).flatMap((quorum, value) => (quorum === null ? [] : [value]));
    const now = open(after);
    const gone = open(before).filter((value) => !now.includes(value));
    if (gone.length === 0) continue;
    lost.push(
      now.length === 0 && gone.length > 1
        ? `No colour can win in ballot ${ballot} any more.`
        : `${capital(named(gone, 'and'))} can no longer win in ballot ${ballot}.`,
    );
  }
  return { possible, lost };
}

function named(values: readonly number[], joined: 'and' | 'or'): string {
  const names = values.map(valueName);
  if (names.length < 2) return names.join('');
  return `${names.slice(0, -1).join(', ')} ${joined} ${names.at(-1)}`;
}
