import { type FormalAction, isFormal } from '../engine/game/formal.ts';
import { leaderOf } from '../engine/game/messages.ts';
import { memberName, valueName } from '../engine/game/names.ts';
import { rules } from '../engine/game/rules.ts';
import type { GameAction, GameState } from '../engine/game/types.ts';
import { NONE } from '../engine/spec/types.ts';
import type { GameFrame } from './board-view.ts';
import type { FormalPage } from './log-formal.ts';

const VARIABLES = ['maxBal', 'maxVBal', 'maxVal'] as const;

/** A frame in the terms of Paxos.tla: the action taken, its conjuncts, what it changed. */
export function formalView(before: GameFrame | null, frame: GameFrame, tried: unknown): FormalPage {
  const { state } = frame;
  const shown = tried ? { from: state, action: tried as GameAction } : taken(before, frame);
  return {
    ...namesOf(shown, Boolean(tried)),
    conditions: shown ? rules.listConjuncts(shown.from, shown.action) : [],
    effects: shown && !tried ? effectsOf(shown, state) : [],
    heads: state.spec.maxBal.map((_, member) => memberName(member)),
    rows: rowsOf(before?.state ?? null, state),
    more: [],
    key: messagesOf(state),
  };
}

interface Taken {
  readonly from: GameState;
  readonly action: GameAction;
  /** Whether it was made against a rule. */
  readonly forced?: true;
}

/** A message that arrives is the promise or the vote that it brings about. */
function taken(before: GameFrame | null, { action, events }: GameFrame): Taken | null {
  if (!before || !action) return null;
  if (action.type === 'anyway') return { from: before.state, action: action.move, forced: true };
  const event = events.find((e) => e.kind === 'promise' || e.kind === 'vote');
  if (action.type !== 'deliver' || !event) return { from: before.state, action };
  const { ballot, member, value } = event;
  return event.kind === 'promise'
    ? { from: before.state, action: { type: 'promise', ballot, member } }
    : { from: before.state, action: { type: 'vote', ballot, member, value } };
}

function namesOf(shown: Taken | null, tried: boolean): Pick<FormalPage, 'name' | 'note'> {
  if (!shown)
    return { name: 'Init', note: 'Nobody has taken part in anything, and nothing is sent.' };
  const { action, forced } = shown;
  if (action.type === 'prune' || (action.type === 'restart' && action.memory === 'lost')) {
    return {
      name: `${memberName(action.member)} forgets`,
      note: 'The specification has no such action: what a member has written down stays.',
    };
  }
  if (!isFormal(action)) {
    return {
      name: 'UNCHANGED vars',
      note: 'The specification does not see this: it is about the table, not the protocol.',
    };
  }
  const note = forced ? 'was not enabled, and was done all the same.' : '';
  const { name }: FormalRow<FormalAction> = FORMAL[action.type];
  return { name: name(action), note: tried ? 'was tried, and is not enabled.' : note };
}

function effectsOf({ from, action }: Taken, after: GameState): readonly string[] {
  if (!isFormal(action)) return [];
  const { writes }: FormalRow<FormalAction> = FORMAL[action.type];
  return writes(action, from, after);
}

interface FormalRow<Action> {
  name(action: Action): string;
  writes(action: Action, from: GameState, after: GameState): readonly string[];
}

const FORMAL: {
  readonly [Type in FormalAction['type']]: FormalRow<
    Extract<FormalAction, { readonly type: Type }>
  >;
} = {
  ask: {
    name: ({ ballot }) => `Phase1a(${ballot})`,
    writes: ({ ballot }) => [`Send([type |-> "1a", bal |-> ${ballot}])`],
  },
  promise: {
    name: ({ ballot, member }) => `Phase1b(${memberName(member)}), m.bal = ${ballot}`,
    writes({ ballot, member }, { spec, config }) {
      const a = memberName(member);
      const voted = spec.maxVBal[member]!;
      const value = spec.maxVal[member]!;
      const renumbered = config.board.broken === 'one-number' && value !== NONE;
      return [
        `maxBal′[${a}] = ${renumbered ? `maxVBal′[${a}] = ` : ''}${ballot}`,
        `Send([type |-> "1b", acc |-> ${a}, bal |-> ${ballot}, mbal |-> ${voted}, mval |-> ${textOf(value)}])`,
      ];
    },
  },
  propose: {
    name: ({ ballot, value }) => `Phase2a(${ballot}, ${valueName(value)})`,
    writes: ({ ballot, value }) => [
      `Send([type |-> "2a", bal |-> ${ballot}, val |-> ${valueName(value)}])`,
    ],
  },
  vote: {
    name: ({ ballot, member }) => `Phase2b(${memberName(member)}), m.bal = ${ballot}`,
    writes({ ballot, member, value }, _, { spec }) {
      const a = memberName(member);
      const [most, voted] = [spec.maxBal[member]!, spec.maxVBal[member]!];
      const numbers =
        most === voted
          ? `maxBal′[${a}] = maxVBal′[${a}] = ${most}`
          : `maxBal′[${a}] = ${most}, maxVBal′[${a}] = ${voted}`;
      return [
        `${numbers}, maxVal′[${a}] = ${valueName(spec.maxVal[member]!)}`,
        `Send([type |-> "2b", acc |-> ${a}, bal |-> ${ballot}, val |-> ${valueName(value)}])`,
      ];
    },
  },
};

const textOf = (value: number) => (value === NONE ? 'None' : valueName(value));

function rowsOf(before: GameState | null, { spec }: GameState): FormalPage['rows'] {
  return VARIABLES.map((variable) => ({
    name: `${variable}[a]`,
    cells: spec[variable].map((now, member) => ({
      text: variable === 'maxVal' ? textOf(now) : String(now),
      changed: before !== null && before.spec[variable][member] !== now,
    })),
  }));
}

function messagesOf(state: GameState): string {
  const counts = ['1a', '1b', '2a', '2b'].map((type) => {
    const n = state.spec.messages.filter((m) => m.type === type).length;
    return `${n} of type ${type}`;
  });
  const leaders =
    leaderOf(state, 0) === 0
      ? ' The specification names no leader: whoever has a quorum’s 1b may send the 2a.'
      : '';
  return `msgs holds ${counts.join(', ')}.${leaders}`;
}
