import { defineEngine } from '../../../../lab/engine.ts';
import { chosenAt } from '../spec/chosen.ts';
import { disagreement } from '../spec/invariants.ts';
import { initialState } from '../spec/rules.ts';
import { type Board, NONE } from '../spec/types.ts';
import { memberName } from '../spec/words.ts';
import { type Done, event, isSilent, read, takeOver } from './machines.ts';
import {
  type Mail,
  type SaboteurAction,
  type SaboteurEvent,
  type SaboteurState,
  SUSPECTS,
  saboteurActions,
} from './types.ts';
import { captionOf, describeAction } from './words.ts';

type Message = Pick<Mail, 'kind' | 'ballot' | 'to'>;

/** More copies would only crowd the table. */
const MOST_COPIES = 3;

/** How many colours have won. */
export function winnersIn({ spec }: SaboteurState): number {
  return new Set(chosenAt(spec).map(({ value }) => value)).size;
}

export function isSame(one: Message, other: Message): boolean {
  return one.kind === other.kind && one.ballot === other.ballot && one.to === other.to;
}

/**
 * Paxos with an opponent: the reader is the network, and machines answer by themselves, by the
 * rules that `board.broken` leaves. Their promises, proposals and votes are steps of the
 * specification; what is kept beside it is the post, and who is silent.
 */
export const saboteurEngine = defineEngine<Board, SaboteurState, SaboteurAction, SaboteurEvent>({
  actions: saboteurActions,
  init: (board) =>
    takeOver({
      spec: initialState(board),
      mail: [],
      silent: 0,
      leads: NONE,
      heard: [],
      guesses: [],
    }).state,
  enabled: (state) => menu(state).filter((action) => refusalReason(state, action) === null),
  refusalReason,
  step: perform,
  caption: captionOf,
  describe: describeAction,
  invariants: { agreement: ({ spec }) => disagreement(spec) },
  markKinds: [
    { id: 'vote', label: 'vote', tone: 'ink' },
    { id: 'propose', label: 'proposal', tone: 'active' },
    { id: 'win', label: 'win', tone: 'accent' },
  ],
  markKind: (events) =>
    (['win', 'propose', 'vote'] as const).find((id) => events.some(({ kind }) => kind === id)) ??
    null,
  stepSizes: [{ id: 'move', label: 'Move' }],
  stepSize: () => 0,
});

function refusalReason(state: SaboteurState, action: SaboteurAction): string | null {
  const over = winnersIn(state) > 1;
  if (action.type === 'guess') {
    if (!over) return 'First make two colours win.';
    return state.guesses.includes(action.rule) ? 'You have said that already.' : null;
  }
  if (over) return 'Two colours have won. What is left is to say which rule is off.';
  if (action.type === 'silence' || action.type === 'wake') {
    if (action.member >= state.spec.board.acceptors)
      return `There is no ${memberName(action.member)}.`;
    if (isSilent(state, action.member) === (action.type === 'wake')) return null;
    return `${memberName(action.member)} is ${action.type === 'wake' ? 'awake' : 'silent'} already.`;
  }
  const mail = state.mail.find((one) => isSame(one, action));
  if (!mail) return 'There is no such message on its way.';
  if (action.type === 'copy' && mail.copies === MOST_COPIES)
    return 'There are enough copies of it.';
  return action.type === 'deliver' && isSilent(state, action.to)
    ? `${memberName(action.to)} is silent and reads nothing. Press it to wake it.`
    : null;
}

function perform(state: SaboteurState, action: SaboteurAction): Done {
  switch (action.type) {
    case 'deliver':
      return read(withCopies(state, action, -1), action);
    case 'copy':
      return { state: withCopies(state, action, 1), events: [about(action)] };
    case 'lose':
      return {
        state: { ...state, mail: state.mail.filter((one) => !isSame(one, action)) },
        events: [about(action)],
      };
    case 'silence':
    case 'wake': {
      const { type: kind, member } = action;
      const { state: now, events } = takeOver({ ...state, silent: state.silent ^ (1 << member) });
      return { state: now, events: [event(kind, { member }), ...events] };
    }
    case 'guess': {
      const right = action.rule === state.spec.board.broken;
      const guesses = [...state.guesses, action.rule];
      return { state: { ...state, guesses }, events: [event(right ? 'right' : 'wrong')] };
    }
  }
}

function about({ type, ballot, to }: Extract<SaboteurAction, { type: 'copy' | 'lose' }>) {
  return event(type, { ballot, member: to });
}

function withCopies(state: SaboteurState, message: Message, more: number): SaboteurState {
  const mail = state.mail
    .map((one) => (isSame(one, message) ? { ...one, copies: one.copies + more } : one))
    .filter(({ copies }) => copies > 0);
  return { ...state, mail };
}

function menu(state: SaboteurState): readonly SaboteurAction[] {
  const messages = state.mail.map(({ kind, ballot, to }) => ({ kind, ballot, to }));
  const machines = Array.from({ length: state.spec.board.acceptors }, (_, member) => member);
  return [
    ...(['deliver', 'copy', 'lose'] as const).flatMap((type) =>
      messages.map((message) => ({ type, ...message })),
    ),
    ...(['silence', 'wake'] as const).flatMap((type) =>
      machines.map((member) => ({ type, member })),
    ),
    ...SUSPECTS.map((rule) => ({ type: 'guess', rule }) as const),
  ];
}
