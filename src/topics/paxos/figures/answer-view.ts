import { formatList } from '../../../lab/format.ts';
import { effectOf, isFormal } from '../engine/game/formal.ts';
import type { Harm } from '../engine/game/harm.ts';
import { impasseIn } from '../engine/game/hint.ts';
import {
  heardBy,
  isAway,
  leaderOf,
  proposedIn,
  quorumWithoutVotes,
} from '../engine/game/messages.ts';
import { capital, memberName, valueName } from '../engine/game/names.ts';
import type { Cell } from '../engine/game/reasons.ts';
import { rules } from '../engine/game/rules.ts';
import type { GameAction, GameState } from '../engine/game/types.ts';
import { chosenAt } from '../engine/spec/chosen.ts';
import { disagreement } from '../engine/spec/invariants.ts';
import { NONE } from '../engine/spec/types.ts';
import { type BoardView, canChoose } from './board-view.ts';

/** A colour that the leader in focus might propose. */
export interface PickView {
  readonly value: number;
  readonly action: GameAction;
  readonly may: boolean;
  readonly word: string;
}

/** What stands beside the board: an answer to what was tried, a choice, or the next useful move. */
export interface AnswerView {
  readonly kind: 'refused' | 'choice' | 'hint' | 'done';
  readonly title: string;
  /** `The rule:` and what it says. */
  readonly rule: string | null;
  readonly reasons: readonly { readonly text: string; readonly cells: readonly Cell[] }[];
  readonly picks: readonly PickView[];
  /** What pressing the hint does. */
  readonly move: GameAction | null;
  /** Makes the refused move all the same; `null` where it is no move of the protocol. */
  readonly anyway?: GameAction | null;
}

export function answerView(
  state: GameState,
  view: BoardView,
  tried: GameAction | null,
): AnswerView {
  const picks = picksIn(state, view.focus);
  const refusal = tried && rules.getRefusal(state, tried);
  if (refusal) {
    const own = tried.type === 'propose' ? picksIn(state, tried.ballot) : [];
    return {
      kind: 'refused',
      title: refusal.title,
      rule: refusal.rule,
      reasons: refusal.reasons.map(({ text, cells }) => ({ text: capital(text), cells })),
      picks: own.some((pick) => pick.may) ? own : [],
      move: null,
      anyway: anywayOf(state, tried),
    };
  }
  const won = [...new Set(chosenAt(state.spec).map((c) => c.value))];
  if (picks.length > 0 && canChoose(state, view.focus!)) return choiceOf(state, view.focus!, picks);
  if (won.length > 1) return plain('done', 'Two colours have won', 'The members no longer agree.');
  if (won.length === 1) {
    const value = valueName(won[0]!);
    return plain(
      'done',
      `${capital(value)} has won`,
      `Any ballot to come can only choose ${value} again. Try to change it.`,
    );
  }
  const { hint } = view;
  if (!hint) {
    const { title, why } = impasseIn(state);
    return plain('done', title, why);
  }
  return { ...plain('hint', 'Next useful move', hint.words), move: hint.move };
}

function anywayOf(state: GameState, tried: GameAction): GameAction | null {
  // A message that may not arrive stands for the promise or the vote that it asks for.
  const asked = tried.type === 'deliver' ? effectOf(tried) : null;
  const move = isFormal(tried) ? tried : asked;
  if (!move || disagreement(state.spec) !== null) return null;
  const action: GameAction = { type: 'anyway', move };
  return rules.isLegal(state, action) ? action : null;
}

/** What stands there once a rule was broken, and two colours do not win. */
export function harmlessView({ beyond }: Pick<Harm, 'beyond'>): AnswerView {
  return beyond === Number.POSITIVE_INFINITY
    ? plain(
        'done',
        'This time it does no harm',
        'Whatever the others do from here by the rules, two colours never win.',
      )
    : plain(
        'done',
        'No harm comes of it soon',
        `Whatever the others do, two colours cannot win in the next ${beyond - 1} moves. The engine has looked no further.`,
      );
}

export const SEARCHING = plain(
  'done',
  'What comes of it?',
  'The engine looks for the shortest way to two winners.',
);

function plain(kind: AnswerView['kind'], title: string, text: string): AnswerView {
  return { kind, title, rule: null, reasons: [{ text, cells: [] }], picks: [], move: null };
}

function choiceOf(state: GameState, ballot: number, picks: readonly PickView[]): AnswerView {
  const leader = memberName(leaderOf(state, ballot));
  const may = picks.filter((pick) => pick.may);
  const free = may.length === picks.length;
  const votes = heardBy(state, ballot).filter((r) => r.votedBallot !== NONE);
  const others = formatList([...new Set(votes.map((r) => memberName(r.acceptor)))]);
  return {
    kind: 'choice',
    title: free
      ? `${leader} may propose any colour`
      : `${leader} may propose ${may.map((pick) => valueName(pick.value)).join(' or ')}`,
    rule: null,
    reasons: [
      {
        text: !free
          ? 'Try another colour to see what stands against it.'
          : votes.length === 0
            ? 'Nobody in its quorum has voted before.'
            : quorumWithoutVotes(state, ballot)
              ? `It need not count what ${others} reported: the others are a quorum, and none of them had voted.`
              : state.config.board.broken
                ? 'The rule that stands against some of them is off.'
                : 'It may choose by which quorum it goes.',
        cells: [],
      },
    ],
    picks,
    move: null,
  };
}

/** Every colour, where the leader of a ballot has not proposed and is there to do so. */
function picksIn(state: GameState, ballot: number | null): readonly PickView[] {
  if (ballot === null) return [];
  const { board } = state.config;
  const proposed = proposedIn(state, ballot);
  if (proposed.length > 0 && board.broken !== 'equivocate') return [];
  if (isAway(state, leaderOf(state, ballot))) return [];
  const reported = new Set(heardBy(state, ballot).map((r) => r.votedValue));
  return Array.from({ length: board.values }, (_, value) => {
    const action: GameAction = { type: 'propose', ballot, value };
    const may = rules.isLegal(state, action);
    const word = may
      ? `propose ${valueName(value)}`
      : reported.has(value)
        ? 'lower'
        : 'not reported';
    return { value, action, may, word };
  });
}
