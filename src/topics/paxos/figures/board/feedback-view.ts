import { capitalize, formatList } from '#core/format.ts';
import type { DisagreementResult } from '../../engine/game/disagreement.ts';
import { describeImpasse } from '../../engine/game/hint.ts';
import {
  getLeader,
  hasQuorumWithoutVotes,
  isCrashed,
  listProposedValues,
  listReceivedPromises,
} from '../../engine/game/messages.ts';
import { memberName, valueName } from '../../engine/game/names.ts';
import { getRequestedAction, isProtocolAction } from '../../engine/game/protocol.ts';
import type { Cell } from '../../engine/game/reasons.ts';
import { rules } from '../../engine/game/rules.ts';
import type { GameAction, GameState } from '../../engine/game/types.ts';
import { listChosen } from '../../engine/spec/chosen.ts';
import { checkAgreement } from '../../engine/spec/invariants.ts';
import { NONE } from '../../engine/spec/types.ts';
import { type BoardView, canPropose } from './board-view.ts';

/** Button for a value that the focused ballot's leader might propose. */
export interface ProposalOption {
  readonly value: number;
  readonly action: GameAction;
  readonly isLegal: boolean;
  readonly label: string;
}

/** Panel beside the board: a refusal, a choice of values, a hint or the outcome. */
export interface FeedbackView {
  readonly kind: 'refused' | 'choice' | 'hint' | 'done';
  readonly title: string;
  /** Text of the violated rule; `null` unless `kind` is `refused`. */
  readonly rule: string | null;
  readonly reasons: readonly { readonly text: string; readonly cells: readonly Cell[] }[];
  readonly options: readonly ProposalOption[];
  /** Action of the hint button; `null` without a hint. */
  readonly hintAction: GameAction | null;
  /** `anyway` action that forces the refused move; `null` if it cannot be forced. */
  readonly forceAction?: GameAction | null;
}

export function createFeedbackView(
  state: GameState,
  view: BoardView,
  refusedAction: GameAction | null,
): FeedbackView {
  const options = listProposalOptions(state, view.focusedBallot);
  const refusal = refusedAction && rules.getRefusal(state, refusedAction);
  if (refusal) {
    const alternatives =
      refusedAction.type === 'propose' ? listProposalOptions(state, refusedAction.ballot) : [];
    return {
      kind: 'refused',
      title: refusal.title,
      rule: refusal.rule,
      reasons: refusal.reasons.map(({ text, cells }) => ({ text: capitalize(text), cells })),
      options: alternatives.some((option) => option.isLegal) ? alternatives : [],
      hintAction: null,
      forceAction: createForceAction(state, refusedAction),
    };
  }
  const chosenValues = [...new Set(listChosen(state.spec).map((c) => c.value))];
  if (options.length > 0 && canPropose(state, view.focusedBallot!))
    return createChoiceView(state, view.focusedBallot!, options);
  if (chosenValues.length > 1)
    return createTextView('done', 'Two colours have won', 'The members no longer agree.');
  if (chosenValues.length === 1) {
    const value = valueName(chosenValues[0]!);
    return createTextView(
      'done',
      `${capitalize(value)} has won`,
      state.config.board.broken
        ? 'A rule is off. Can another colour win too?'
        : `Any ballot to come can only choose ${value} again. Try to change it.`,
    );
  }
  const { hint } = view;
  if (!hint) {
    const { title, reason } = describeImpasse(state);
    return createTextView('done', title, reason);
  }
  return { ...createTextView('hint', 'Next useful move', hint.text), hintAction: hint.move };
}

function createForceAction(state: GameState, refusedAction: GameAction): GameAction | null {
  // For a refused delivery, force the promise or vote that the message requests.
  const requested = refusedAction.type === 'deliver' ? getRequestedAction(refusedAction) : null;
  const move = isProtocolAction(refusedAction) ? refusedAction : requested;
  if (!move || checkAgreement(state.spec) !== null) return null;
  const action: GameAction = { type: 'anyway', move };
  return rules.isLegal(state, action) ? action : null;
}

/** Creates the panel for a forced action after which the search found no disagreement. */
export function createNoViolationView({
  lowerBound,
}: Pick<DisagreementResult, 'lowerBound'>): FeedbackView {
  return lowerBound === Number.POSITIVE_INFINITY
    ? createTextView(
        'done',
        'This time it does no harm',
        'Whatever the others do from here by the rules, two colours never win.',
      )
    : createTextView(
        'done',
        'No harm comes of it soon',
        `Whatever the others do, two colours cannot win in the next ${lowerBound - 1} moves. The engine has looked no further.`,
      );
}

export const SEARCHING_VIEW = createTextView(
  'done',
  'What comes of it?',
  'The engine looks for the shortest way to two winners.',
);

function createTextView(kind: FeedbackView['kind'], title: string, text: string): FeedbackView {
  return { kind, title, rule: null, reasons: [{ text, cells: [] }], options: [], hintAction: null };
}

function createChoiceView(
  state: GameState,
  ballot: number,
  options: readonly ProposalOption[],
): FeedbackView {
  const leader = memberName(getLeader(state, ballot));
  const allowed = options.filter((option) => option.isLegal);
  const allowsAny = allowed.length === options.length;
  const votes = listReceivedPromises(state, ballot).filter((r) => r.votedBallot !== NONE);
  const others = formatList([...new Set(votes.map((r) => memberName(r.acceptor)))]);
  return {
    kind: 'choice',
    title: allowsAny
      ? `${leader} may propose any colour`
      : `${leader} may propose ${allowed.map((option) => valueName(option.value)).join(' or ')}`,
    rule: null,
    reasons: [
      {
        text: !allowsAny
          ? 'Try another colour to see what stands against it.'
          : votes.length === 0
            ? 'Nobody in its quorum has voted before.'
            : hasQuorumWithoutVotes(state, ballot)
              ? `It need not count what ${others} reported: the others are a quorum, and none of them had voted.`
              : state.config.board.broken
                ? 'The rule that stands against some of them is off.'
                : 'It may choose by which quorum it goes.',
        cells: [],
      },
    ],
    options,
    hintAction: null,
  };
}

/** Lists an option per value if the ballot's leader is running and has yet to propose. */
function listProposalOptions(state: GameState, ballot: number | null): readonly ProposalOption[] {
  if (ballot === null) return [];
  const { board } = state.config;
  const proposed = listProposedValues(state, ballot);
  if (proposed.length > 0 && board.broken !== 'equivocate') return [];
  if (isCrashed(state, getLeader(state, ballot))) return [];
  const reported = new Set(listReceivedPromises(state, ballot).map((r) => r.votedValue));
  return Array.from({ length: board.values }, (_, value) => {
    const action: GameAction = { type: 'propose', ballot, value };
    const isLegal = rules.isLegal(state, action);
    const label = isLegal
      ? `propose ${valueName(value)}`
      : reported.has(value)
        ? 'older vote'
        : 'not reported';
    return { value, action, isLegal, label };
  });
}
