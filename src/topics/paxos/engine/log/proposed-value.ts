import type { Condition, Reason } from '../../../../lab/rules.ts';
import type { Place } from './checks.ts';
import {
  dutiesOf,
  highestReport,
  isPrepared,
  leaderOf,
  nextCommand,
  placedBy,
  quorumOf,
  unheardIn,
} from './derived.ts';
import { leaderName, membersNames, quoted, slotName } from './names.ts';
import { type Command, type LogState, NO_OP } from './types.ts';

/** A proposal that is made, or tried. */
export interface Proposal {
  readonly ballot: number;
  readonly slot: number;
  readonly value: Command;
}

/** What the reports, and the clients, leave the leader to propose for one slot. */
export function* valueChecks(state: LogState, proposal: Proposal): Iterable<Condition<Place>> {
  const { ballot, slot, value } = proposal;
  const { commands, broken } = state.config;
  const at = `${ballot}, ${slot + 1}`;
  yield {
    holds: value === NO_OP || commands.slice(0, state.submitted).includes(value),
    formula: () => `${quoted(value)} ∈ Range(sent) ∪ {NoOp}`,
    rule: 'Propose only what a client has sent, or a no-op.',
    explainFailure: () => `No client has sent ${value}.`,
  };
  // Before a quorum is heard the reports do not say what has to be done.
  const early = !isPrepared(state, ballot) && broken !== 'skip-phase-1';
  const isDisabled = early || broken === 'ignore-reports';
  const { kind } = dutiesOf(state, ballot)[slot]!;
  const votes = state.terms[ballot]!.heard.flatMap((r) => r.votes[slot] ?? []);
  const any = broken === 'copy-any';
  const copied = any
    ? votes.some((vote) => vote.value === value)
    : highestReport(state, ballot, slot)?.value === value;
  yield {
    holds: kind !== 'copy' || copied,
    isDisabled,
    formula: () =>
      `Votes(${at}) = {} ∨ ∃ u ∈ Votes(${at}) : u.val = ${quoted(value)} ∧ ∀ w ∈ Votes(${at}) : u.bal ≥ w.bal`,
    rule: any
      ? 'Copy any vote that was reported for the slot.'
      : 'Copy the reported vote that has the highest ballot.',
    explainFailure: () => copyReasons(state, proposal),
  };
  yield {
    holds: kind !== 'gap' || !placedBy(state, ballot).has(value),
    isDisabled,
    formula: () => `Gap(${at}) ⇒ ${quoted(value)} ∉ Placed(${ballot})`,
    rule: 'Place each command once.',
    explainFailure: () => `${leaderName(state, ballot)} has a slot for ${value} already.`,
  };
  const fault = freeFault(state, proposal);
  yield {
    holds: fault === null,
    isDisabled,
    formula() {
      const next = nextCommand(state, ballot);
      const turn = next === null ? 'None' : quoted(next);
      return `Free(${at}) ⇒ FirstFree(${ballot}) = ${slot + 1} ∧ ${quoted(value)} = ${turn}`;
    },
    ...(fault ?? { rule: 'Give new commands the free slots in order.', explainFailure: () => '' }),
  };
}

/** Why no other value may be proposed: the report, and what may have come of it. */
function copyReasons(state: LogState, { ballot, slot }: Proposal): readonly Reason<Place>[] {
  const highest = highestReport(state, ballot, slot)!;
  const holders = state.terms[ballot]!.heard.filter(
    ({ votes }) => votes[slot]?.ballot === highest.ballot,
  ).map(({ member }) => member);
  const copies = {
    text: `${leaderName(state, ballot)} has to copy ${highest.value}: of the votes reported for ${slotName(slot)} it has the highest ballot, ${highest.ballot}.`,
    cells: holders.map((member) => ({ member, slot })),
  };
  const silent = unheardIn(state, ballot);
  if (silent.length === 0 || holders.length + silent.length < quorumOf(state)) return [copies];
  const verb = silent.length === 1 ? 'is' : 'are';
  return [
    copies,
    {
      text: `${membersNames(silent)} ${verb} not heard from: with ${membersNames(holders)} that may be a quorum, and ${highest.value} may be chosen.`,
      cells: silent.map((member) => ({ member, slot })),
    },
  ];
}

/** What is wrong with a proposal for a slot that is free; `null` if nothing is. */
function freeFault(
  state: LogState,
  { ballot, slot, value }: Proposal,
): Pick<Condition<Place>, 'rule' | 'explainFailure' | 'places'> | null {
  const duties = dutiesOf(state, ballot);
  if (duties[slot]!.kind !== 'free') return null;
  const leader = leaderOf(state, ballot);
  if (value === NO_OP) {
    return {
      rule: 'Put a no-op only into a gap.',
      explainFailure: () => `${slotName(slot, true)} is free, and a no-op only fills a gap.`,
      places: [{ member: leader, slot }],
    };
  }
  const first = duties.findIndex((d) => d.kind === 'free');
  if (slot !== first) {
    return {
      rule: 'Give a new command the first free slot.',
      explainFailure: () =>
        `${slotName(first, true)} is free too, and the slots are filled in order.`,
      places: [{ member: leader, slot: first }],
    };
  }
  const next = nextCommand(state, ballot);
  if (next === value) return null;
  const { commands } = state.config;
  const rule = 'Place each command once, in the order they were sent.';
  if (next !== null && commands.indexOf(value) > commands.indexOf(next)) {
    const explainFailure = () =>
      `${next} was sent before ${value}, and the commands are placed in order.`;
    return { rule, explainFailure };
  }
  const has = duties.findIndex((d) => d.value === value);
  return {
    rule,
    explainFailure: () => `${leaderName(state, ballot)} has a slot for ${value} already.`,
    places: has < 0 ? [] : [{ member: leader, slot: has }],
  };
}
