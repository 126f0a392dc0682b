import type { Conjunct } from '../../../lab/rules.ts';
import { currentBallot, leaderOf } from '../engine/log/derived.ts';
import { leaderName, memberName, quoted, slotList } from '../engine/log/names.ts';
import { type LogAction, rules } from '../engine/log/rules.ts';
import { type Command, type LogEvent, type LogState, NONE } from '../engine/log/types.ts';
import type { LogFrame } from './log-view.ts';

/** A frame as an action in a notation like TLA+: its conjuncts, what it changed, what the variables are. */
export interface FormalPage {
  readonly name: string;
  readonly note: string;
  readonly conditions: readonly Conjunct[];
  readonly effects: readonly string[];
  /** The members. */
  readonly heads: readonly string[];
  readonly rows: readonly {
    readonly name: string;
    readonly cells: readonly { readonly text: string; readonly changed: boolean }[];
  }[];
  /** Variables that are not a member's. */
  readonly more: readonly string[];
  /** How to read the table. */
  readonly key: string;
}

export function logFormal(
  before: LogFrame | null,
  { state, action, events }: LogFrame,
  tried: unknown,
): FormalPage {
  const shown = tried
    ? formalAction(state, tried as LogAction, null)
    : before && action
      ? formalAction(before.state, action, events)
      : INIT;
  return {
    ...shown,
    heads: state.members.map((_, member) => memberName(member)),
    rows: rowsOf(before?.state ?? null, state),
    more: moreOf(state),
    key: 'A vote is ballot: command. ✓: the member knows that the slot’s outcome is chosen.',
  };
}

const INIT = {
  name: 'Init',
  note: 'Nobody has promised or accepted anything, and nothing is sent.',
  conditions: [],
  effects: [],
};

/** `events` is `null` where the action was refused. */
function formalAction(from: LogState, action: LogAction, events: readonly LogEvent[] | null) {
  const { name, writes }: FormalRow<LogAction> = FORMAL[action.type];
  return {
    name: name(action, from),
    note: events ? '' : 'was tried, and is not enabled.',
    conditions: rules.listConjuncts(from, action),
    effects: events
      ? [...(writes?.(action, from, events) ?? []), ...events.flatMap(consequence)]
      : [],
  };
}

interface FormalRow<Action> {
  name(action: Action, from: LogState): string;
  /** What it writes; what follows from that is read off its events. */
  writes?(action: Action, from: LogState, events: readonly LogEvent[]): readonly string[];
}

const FORMAL: {
  readonly [Type in LogAction['type']]: FormalRow<Extract<LogAction, { readonly type: Type }>>;
} = {
  submit: {
    name: (_, { config, submitted }) => `Submit(${quoted(config.commands[submitted] ?? '')})`,
    writes: (_, { config, submitted }) => [
      `sent′ = Append(sent, ${quoted(config.commands[submitted]!)})`,
    ],
  },
  ask: {
    name: ({ ballot }) => `Ask(${ballot})`,
    writes({ ballot }, from) {
      const l = leaderName(from, ballot);
      return [
        `asked′[${ballot}] = open′[${ballot}] = TRUE`,
        `promised′[${l}] = ${ballot}`,
        `heard′[${ballot}] = {⟨${l}, accepted[${l}]⟩}`,
      ];
    },
  },
  promise: {
    name: ({ ballot, member }) => `Promise(${ballot}, ${memberName(member)})`,
    writes({ ballot, member }, _, events) {
      const a = memberName(member);
      const heard = events.some((e) => e.kind === 'promise' && e.heard);
      const report = `heard′[${ballot}] = heard[${ballot}] ∪ {⟨${a}, accepted[${a}]⟩}`;
      return [`promised′[${a}] = ${ballot}`, ...(heard ? [report] : [])];
    },
  },
  propose: {
    name: ({ ballot, slot, value }) => `Propose(${ballot}, ${slot + 1}, ${quoted(value)})`,
    writes: ({ ballot, slot, value }, from) => [
      `proposed′[${ballot}][${slot + 1}] = ${quoted(value)}`,
      acceptWrites(leaderOf(from, ballot), ballot, slot, value),
    ],
  },
  accept: {
    name: ({ ballot, slot, member }) => `Accept(${ballot}, ${slot + 1}, ${memberName(member)})`,
    writes({ ballot, slot, member }, { terms, members }) {
      const accepts = acceptWrites(member, ballot, slot, terms[ballot]!.proposed[slot] ?? 'None');
      const bound = members[member]!.promised < ballot;
      return bound ? [accepts, `promised′[${memberName(member)}] = ${ballot}`] : [accepts];
    },
  },
  learn: { name: ({ member, slot }) => `Learn(${memberName(member)}, ${slot + 1})` },
  'catch-up': { name: ({ member }) => `CatchUp(${memberName(member)})` },
  crash: {
    name: ({ member }) => `Crash(${memberName(member)})`,
    writes: ({ member }, from) => [
      `up′[${memberName(member)}] = FALSE`,
      ...from.terms.flatMap((term, ballot) =>
        term.open && leaderOf(from, ballot) === member
          ? [`open′[${ballot}] = FALSE, heard′[${ballot}] = {}`]
          : [],
      ),
    ],
  },
  restart: {
    name: ({ member }) => `Restart(${memberName(member)})`,
    writes: ({ member }) => [`up′[${memberName(member)}] = TRUE`],
  },
};

const acceptWrites = (member: number, ballot: number, slot: number, value: Command) =>
  `accepted′[${memberName(member)}][${slot + 1}] = ⟨${ballot}, ${quoted(value)}⟩`;

function consequence(event: LogEvent): readonly string[] {
  switch (event.kind) {
    case 'chosen':
      return [`Chosen(${event.slot + 1}, ${quoted(event.value)})′`];
    case 'learn': {
      const [a, c] = [memberName(event.member), memberName(event.from)];
      const where = event.slots.length === 1 ? 'slot' : 'slots';
      return a === c
        ? [`known′[${a}][${event.slots[0]! + 1}] = what was chosen`]
        : [`known′[${a}] = known[${c}] in ${where} ${slotList(event.slots)}`];
    }
    case 'apply':
      return [`applied′[${memberName(event.member)}] gains ${slotList(event.slots)}`];
    default:
      return [];
  }
}

function rowsOf(before: LogState | null, state: LogState): FormalPage['rows'] {
  const row = (name: string, text: (of: LogState, member: number) => string) => ({
    name,
    cells: state.members.map((_, member) => {
      const now = text(state, member);
      return { text: now, changed: before !== null && text(before, member) !== now };
    }),
  });
  const slots = Array.from({ length: state.config.slots }, (_, slot) => slot);
  return [
    row('up[a]', (of, member) => (of.members[member]!.up ? 'TRUE' : 'FALSE')),
    row('promised[a]', (of, member) => number(of.members[member]!.promised)),
    ...slots.map((slot) =>
      row(`accepted[a][${slot + 1}]`, (of, member) => {
        const { accepted, known } = of.members[member]!;
        const vote = accepted[slot];
        const text = vote ? `${vote.ballot}: ${vote.value}` : 'None';
        return known[slot] === null ? text : `${text} ✓`;
      }),
    ),
  ];
}

const number = (ballot: number) => (ballot === NONE ? 'None' : String(ballot));

function moreOf(state: LogState): readonly string[] {
  const sent = state.config.commands.slice(0, state.submitted).map(quoted);
  const ballot = currentBallot(state);
  if (ballot === NONE) return [`sent = ⟨${sent.join(', ')}⟩`];
  const { heard, proposed } = state.terms[ballot]!;
  return [
    `sent = ⟨${sent.join(', ')}⟩`,
    `heard[${ballot}] comes from {${heard.map((r) => memberName(r.member)).join(', ')}}`,
    `proposed[${ballot}] = ⟨${proposed.map((v) => (v === null ? 'None' : quoted(v))).join(', ')}⟩`,
  ];
}
