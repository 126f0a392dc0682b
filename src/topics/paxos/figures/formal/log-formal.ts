import type { Conjunct } from '#core/rules.ts';
import { getCurrentBallot, getLeader } from '../../engine/log/derived.ts';
import { formatSlotNumbers, leaderName, memberName, quoteCommand } from '../../engine/log/names.ts';
import { type LogAction, rules } from '../../engine/log/rules.ts';
import { type Command, type LogEvent, type LogState, NONE } from '../../engine/log/types.ts';
import type { LogFrame } from '../log/log-view.ts';

/** A frame as an action in a notation like TLA+: its conjuncts, what it changed, what the variables are. */
export interface FormalPage {
  /** Action with its arguments, such as `Phase2a(3, green)`. */
  readonly name: string;
  /** Remark after the name, for instance that the action is not enabled; may be empty. */
  readonly note: string;
  readonly conditions: readonly Conjunct[];
  readonly effects: readonly string[];
  /** Column headers. */
  readonly memberNames: readonly string[];
  /** One row per variable, with a cell per member. */
  readonly rows: readonly {
    readonly name: string;
    readonly cells: readonly { readonly text: string; readonly changed: boolean }[];
  }[];
  /** Formatted variables that belong to no member. */
  readonly globalVariables: readonly string[];
  readonly legend: string;
}

/** Renders the refused action, or else the frame's action, in TLA+-like notation. */
export function createLogFormalPage(
  before: LogFrame | null,
  { state, action, events }: LogFrame,
  refusedAction: unknown,
): FormalPage {
  const actionPart = refusedAction
    ? describeAction(state, refusedAction as LogAction, null)
    : before && action
      ? describeAction(before.state, action, events)
      : INIT;
  return {
    ...actionPart,
    memberNames: state.members.map((_, member) => memberName(member)),
    rows: createVariableRows(before?.state ?? null, state),
    globalVariables: listGlobalVariables(state),
    legend: 'A vote is ballot: command. ✓: the member knows that the slot’s outcome is chosen.',
  };
}

const INIT = {
  name: 'Init',
  note: 'Nobody has promised or accepted anything, and nothing is sent.',
  conditions: [],
  effects: [],
};

/** `events` is `null` where the action was refused. */
function describeAction(from: LogState, action: LogAction, events: readonly LogEvent[] | null) {
  const { name, writes }: ActionNotation<LogAction> = NOTATION[action.type];
  return {
    name: name(action, from),
    note: events ? '' : 'was tried, and is not enabled.',
    conditions: rules.listConjuncts(from, action),
    effects: events
      ? [...(writes?.(action, from, events) ?? []), ...events.flatMap(listEventEffects)]
      : [],
  };
}

interface ActionNotation<Action> {
  name(action: Action, from: LogState): string;
  /** Lists the action's direct assignments; further effects are derived from its events. */
  writes?(action: Action, from: LogState, events: readonly LogEvent[]): readonly string[];
}

const NOTATION: {
  readonly [Type in LogAction['type']]: ActionNotation<Extract<LogAction, { readonly type: Type }>>;
} = {
  submit: {
    name: (_, { config, submittedCount }) =>
      `Submit(${quoteCommand(config.commands[submittedCount] ?? '')})`,
    writes: (_, { config, submittedCount }) => [
      `sent′ = Append(sent, ${quoteCommand(config.commands[submittedCount]!)})`,
    ],
  },
  ask: {
    name: ({ ballot }) => `Ask(${ballot})`,
    writes({ ballot }, from) {
      const leader = leaderName(from, ballot);
      return [
        `asked′[${ballot}] = open′[${ballot}] = TRUE`,
        `promised′[${leader}] = ${ballot}`,
        `heard′[${ballot}] = {⟨${leader}, accepted[${leader}]⟩}`,
      ];
    },
  },
  promise: {
    name: ({ ballot, member }) => `Promise(${ballot}, ${memberName(member)})`,
    writes({ ballot, member }, _, events) {
      const a = memberName(member);
      const isReceived = events.some((e) => e.kind === 'promise' && e.heard);
      const report = `heard′[${ballot}] = heard[${ballot}] ∪ {⟨${a}, accepted[${a}]⟩}`;
      return [`promised′[${a}] = ${ballot}`, ...(isReceived ? [report] : [])];
    },
  },
  propose: {
    name: ({ ballot, slot, value }) => `Propose(${ballot}, ${slot + 1}, ${quoteCommand(value)})`,
    writes: ({ ballot, slot, value }, from) => [
      `proposed′[${ballot}][${slot + 1}] = ${quoteCommand(value)}`,
      formatAcceptEffect(getLeader(from, ballot), ballot, slot, value),
    ],
  },
  accept: {
    name: ({ ballot, slot, member }) => `Accept(${ballot}, ${slot + 1}, ${memberName(member)})`,
    writes({ ballot, slot, member }, { ballots, members }) {
      const accepts = formatAcceptEffect(
        member,
        ballot,
        slot,
        ballots[ballot]!.proposals[slot] ?? 'None',
      );
      const raisesPromise = members[member]!.promisedBallot < ballot;
      return raisesPromise ? [accepts, `promised′[${memberName(member)}] = ${ballot}`] : [accepts];
    },
  },
  learn: { name: ({ member, slot }) => `Learn(${memberName(member)}, ${slot + 1})` },
  'catch-up': { name: ({ member }) => `CatchUp(${memberName(member)})` },
  crash: {
    name: ({ member }) => `Crash(${memberName(member)})`,
    writes: ({ member }, from) => [
      `up′[${memberName(member)}] = FALSE`,
      ...from.ballots.flatMap((ballotState, ballot) =>
        ballotState.isLeaderRunning && getLeader(from, ballot) === member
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

const formatAcceptEffect = (member: number, ballot: number, slot: number, value: Command) =>
  `accepted′[${memberName(member)}][${slot + 1}] = ⟨${ballot}, ${quoteCommand(value)}⟩`;

function listEventEffects(event: LogEvent): readonly string[] {
  switch (event.kind) {
    case 'chosen':
      return [`Chosen(${event.slot + 1}, ${quoteCommand(event.value)})′`];
    case 'learn': {
      const [a, c] = [memberName(event.member), memberName(event.from)];
      const noun = event.slots.length === 1 ? 'slot' : 'slots';
      return a === c
        ? [`known′[${a}][${event.slots[0]! + 1}] = what was chosen`]
        : [`known′[${a}] = known[${c}] in ${noun} ${formatSlotNumbers(event.slots)}`];
    }
    case 'apply':
      return [`applied′[${memberName(event.member)}] gains ${formatSlotNumbers(event.slots)}`];
    default:
      return [];
  }
}

function createVariableRows(before: LogState | null, state: LogState): FormalPage['rows'] {
  const row = (name: string, text: (source: LogState, member: number) => string) => ({
    name,
    cells: state.members.map((_, member) => {
      const now = text(state, member);
      return { text: now, changed: before !== null && text(before, member) !== now };
    }),
  });
  const slots = Array.from({ length: state.config.slots }, (_, slot) => slot);
  return [
    row('up[a]', (source, member) => (source.members[member]!.isUp ? 'TRUE' : 'FALSE')),
    row('promised[a]', (source, member) => formatBallot(source.members[member]!.promisedBallot)),
    ...slots.map((slot) =>
      row(`accepted[a][${slot + 1}]`, (source, member) => {
        const { accepted, learned } = source.members[member]!;
        const vote = accepted[slot];
        const text = vote ? `${vote.ballot}: ${vote.value}` : 'None';
        return learned[slot] === null ? text : `${text} ✓`;
      }),
    ),
  ];
}

const formatBallot = (ballot: number) => (ballot === NONE ? 'None' : String(ballot));

function listGlobalVariables(state: LogState): readonly string[] {
  const sent = state.config.commands.slice(0, state.submittedCount).map(quoteCommand);
  const ballot = getCurrentBallot(state);
  if (ballot === NONE) return [`sent = ⟨${sent.join(', ')}⟩`];
  const { promises, proposals } = state.ballots[ballot]!;
  return [
    `sent = ⟨${sent.join(', ')}⟩`,
    `heard[${ballot}] comes from {${promises.map((r) => memberName(r.member)).join(', ')}}`,
    `proposed[${ballot}] = ⟨${proposals.map((v) => (v === null ? 'None' : quoteCommand(v))).join(', ')}⟩`,
  ];
}
