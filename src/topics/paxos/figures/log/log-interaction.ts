import { range } from 'd3-array';
import {
  getChosenCommand,
  getCurrentBallot,
  getLeader,
  getQuorumSize,
  listAppliedSlots,
  planSlots,
} from '../../engine/log/derived.ts';
import { logEngine } from '../../engine/log/engine.ts';
import { suggestNextAction } from '../../engine/log/hint.ts';
import { formatSlotNumbers, memberName, slotName } from '../../engine/log/names.ts';
import { type LogAction, rules } from '../../engine/log/rules.ts';
import { type Command, type LogState, NO_OP, NONE } from '../../engine/log/types.ts';
import type { Feedback, FeedbackOption } from './feedback.ts';

/** Effect of a press: an action, or opening the choice of a proposal for a slot. */
export type LogIntent =
  LogAction | { readonly type: 'choose'; readonly ballot: number; readonly slot: number };

/** Element to highlight for a hint. `slot` is `NONE` unless it is a cell. */
export interface HintTarget {
  readonly kind: 'cell' | 'row' | 'name' | 'hat';
  readonly member: number;
  readonly slot: number;
}

/** Returns the suggested action, or else `submit` if a command is left, or else `null`. */
export function findHint(state: LogState): LogAction | null {
  const suggestion = suggestNextAction(state);
  if (suggestion) return suggestion;
  return rules.isLegal(state, { type: 'submit' }) ? { type: 'submit' } : null;
}

export function getHintTarget(state: LogState, hint: LogAction | null): HintTarget | null {
  switch (hint?.type) {
    case 'accept':
      return { kind: 'cell', member: hint.member, slot: hint.slot };
    case 'propose':
      return { kind: 'cell', member: getLeader(state, hint.ballot), slot: hint.slot };
    case 'promise':
      return { kind: 'row', member: hint.member, slot: NONE };
    case 'ask':
      return { kind: 'hat', member: getLeader(state, hint.ballot), slot: NONE };
    case 'catch-up':
      return { kind: 'name', member: hint.member, slot: NONE };
    default:
      return null;
  }
}

/**
 * Returns the cell's next legal step or, without one, the action with the most informative refusal.
 */
export function getCellIntent(state: LogState, member: number, slot: number): LogIntent {
  const ballot = getCurrentBallot(state);
  const hint = suggestNextAction(state);
  if (hint?.type === 'promise' && hint.member === member) return hint;
  const vote = range(state.config.ballots)
    .toReversed()
    .map((b): LogAction => ({ type: 'accept', ballot: b, slot, member }))
    .find((action) => rules.isLegal(state, action));
  if (vote) return vote;
  const isLeader = ballot !== NONE && getLeader(state, ballot) === member;
  if (isLeader && canPropose(state, ballot, slot)) return { type: 'choose', ballot, slot };
  const promise: LogAction = { type: 'promise', ballot: Math.max(0, ballot), member };
  if (ballot !== NONE && rules.isLegal(state, promise)) return promise;
  const learn: LogAction = { type: 'learn', member, slot };
  if (rules.isLegal(state, learn) || state.members[member]!.learned[slot] !== null) return learn;
  if (isLeader && state.ballots[ballot]!.proposals[slot] === null)
    return createRefusedProposal(state, ballot, slot);
  const newest = state.ballots.findLastIndex((t) => t.isStarted);
  if (newest === NONE) return { type: 'promise', ballot: 0, member };
  return { type: 'accept', ballot: ballot === NONE ? newest : ballot, slot, member };
}

export function isIntentLegal(state: LogState, intent: LogIntent): boolean {
  return intent.type === 'choose' || rules.isLegal(state, intent);
}

/** Whether the ballot's leader has a legal proposal for the slot. */
function canPropose(state: LogState, ballot: number, slot: number): boolean {
  return listCandidateProposals(state, ballot, slot).some((action) => rules.isLegal(state, action));
}

/** Creates a proposal whose refusal explains why the leader cannot propose yet. */
function createRefusedProposal(state: LogState, ballot: number, slot: number): LogAction {
  const sent = state.config.commands.slice(0, state.submittedCount);
  const value = planSlots(state, ballot)[slot]!.value ?? sent.at(-1) ?? NO_OP;
  return { type: 'propose', ballot, slot, value };
}

/** Lists proposals for a slot, legal or not: reported values, a no-op and pending commands. */
export function listCandidateProposals(
  state: LogState,
  ballot: number,
  slot: number,
): readonly LogAction[] {
  const ballotState = state.ballots[ballot]!;
  const { learned } = state.members[getLeader(state, ballot)]!;
  const reported = ballotState.promises.flatMap(({ votes }) => votes[slot] ?? []);
  const votes = reported.toSorted((a, b) => b.ballot - a.ballot).map((vote) => vote.value);
  const placed = new Set<Command | null>([...learned, ...ballotState.proposals]);
  const waiting = state.config.commands
    .slice(0, state.submittedCount)
    .filter((c) => !placed.has(c));
  return [...new Set([...votes, NO_OP, ...waiting])].map((value) => ({
    type: 'propose',
    ballot,
    slot,
    value,
  }));
}

/** The lowest ballot that a member may still ask for, or the highest that it leads. */
export function getNextBallot(state: LogState, member: number): number {
  const own = range(state.config.ballots).filter((b) => getLeader(state, b) === member);
  const legal = own.find((ballot) => rules.isLegal(state, { type: 'ask', ballot }));
  return (
    legal ?? own.findLast((b) => b <= state.members[member]!.promisedBallot) ?? own.at(-1) ?? NONE
  );
}

/** Creates the `ask` action for a member's next ballot; `null` if it leads none. */
export function createAskAction(state: LogState, member: number): LogAction | null {
  const ballot = getNextBallot(state, member);
  return ballot === NONE ? null : { type: 'ask', ballot };
}

/** Returns the accessible label of a press. */
export function describeIntent(state: LogState, intent: LogIntent): string {
  if (intent.type === 'choose') {
    return `Choose what ${memberName(getLeader(state, intent.ballot))} proposes for ${slotName(intent.slot)}`;
  }
  return rules.isLegal(state, intent)
    ? logEngine.describe(state, intent)
    : 'Show why no step is possible';
}

/** UI state that selects the content of the panel. */
export interface PanelSelection {
  readonly refusedAction: LogAction | null;
  /** Slot whose proposal menu is open. */
  readonly slot: number | null;
  /** The member whose menu is open. */
  readonly member: number | null;
}

/** Creates the panel below the log: a refusal, a menu or a hint. */
export function createLogFeedback(
  state: LogState,
  { refusedAction, slot, member }: PanelSelection,
): Feedback {
  const refused = refusedAction && rules.getRefusal(state, refusedAction);
  if (refused) {
    const { title, rule, reasons } = refused;
    const options =
      refusedAction.type === 'propose'
        ? listProposalOptions(state, refusedAction.ballot, refusedAction.slot)
        : [];
    return {
      tone: 'refused',
      title,
      rule: `The rule: ${rule}`,
      lines: reasons.map(({ text }) => ({ text })),
      options: options.some((option) => option.isLegal) ? options : [],
    };
  }
  const ballot = getCurrentBallot(state);
  if (slot !== null && ballot !== NONE) return createProposalMenu(state, ballot, slot);
  if (member !== null && member < state.config.members) return createMemberMenu(state, member);
  return createHintFeedback(state);
}

function createProposalMenu(state: LogState, ballot: number, slot: number): Feedback {
  const leader = memberName(getLeader(state, ballot));
  const plan = planSlots(state, ballot)[slot]!;
  const explanations: Readonly<Record<typeof plan.kind, string>> = {
    copy: 'A promise reported a value for this slot. Try a different value to see why it is rejected.',
    gap: 'No promise reported a value for this slot, so any value is safe. A no-op fills the gap immediately.',
    free: 'No promise reported a value for this slot or a later one.',
    known: '',
    proposed: '',
  };
  return {
    tone: 'active',
    title: `What does ${leader} propose for ${slotName(slot)}?`,
    rule: '',
    lines: [{ text: explanations[plan.kind] }],
    options: listProposalOptions(state, ballot, slot),
  };
}

function listProposalOptions(
  state: LogState,
  ballot: number,
  slot: number,
): readonly FeedbackOption[] {
  const verbs = { copy: 'adopt', gap: 'fill', free: 'put', known: '', proposed: '' } as const;
  const kind = planSlots(state, ballot)[slot]!.kind;
  return listCandidateProposals(state, ballot, slot).flatMap((action) => {
    if (action.type !== 'propose') return [];
    const isLegal = rules.isLegal(state, action);
    const ariaLabel = isLegal
      ? logEngine.describe(state, action)
      : `Try ${action.value} for ${slotName(slot)}`;
    const label = `${isLegal ? `${verbs[kind]} ` : ''}${action.value}`;
    return [{ name: `pick-${action.value}`, label, ariaLabel, action, isLegal }];
  });
}

function createMemberMenu(state: LogState, member: number): Feedback {
  const { isUp, promisedBallot } = state.members[member]!;
  const applied = listAppliedSlots(state, state.members[member]!);
  const ballot = getCurrentBallot(state);
  const moves: (LogAction | null)[] = isUp
    ? [
        ballot === NONE ? null : { type: 'promise', ballot, member },
        { type: 'catch-up', member },
        createAskAction(state, member),
        { type: 'crash', member },
      ]
    : [{ type: 'restart', member }];
  const promiseText =
    promisedBallot === NONE ? 'has promised nothing' : `has promised ballot ${promisedBallot}`;
  const log = applied.length === 0 ? 'applied nothing' : `applied ${formatSlotNumbers(applied)}`;
  return {
    tone: 'active',
    title: memberName(member),
    rule: '',
    lines: [{ text: `It ${isUp ? 'is running' : 'has crashed'}, ${promiseText} and ${log}.` }],
    options: moves.flatMap((action) => (action ? [createOption(state, action)] : [])),
  };
}

const ACTION_LABELS: Readonly<Record<LogAction['type'], (action: LogAction) => string>> = {
  submit: () => 'Send a command',
  ask: (action) => `Start ballot ${'ballot' in action ? action.ballot : ''}`,
  promise: (action) => `Promise ballot ${'ballot' in action ? action.ballot : ''}`,
  propose: () => 'Propose',
  accept: () => 'Accept',
  learn: () => 'Learn',
  'catch-up': () => 'Catch up',
  crash: () => 'Crash',
  restart: () => 'Restart',
};

function createOption(state: LogState, action: LogAction): FeedbackOption {
  const isLegal = rules.isLegal(state, action);
  const label = ACTION_LABELS[action.type](action);
  const ariaLabel = isLegal ? logEngine.describe(state, action) : `${label}: see why not`;
  return { name: `do-${action.type}`, label, ariaLabel, action, isLegal };
}

/** Explains why there is no hint. */
function describeIdleState(state: LogState): Pick<Feedback, 'tone' | 'title' | 'lines'> {
  const up = state.members.filter((member) => member.isUp);
  const slots = range(state.config.slots);
  const done = slots.every((slot) => {
    const chosen = getChosenCommand(state, slot);
    const pending = state.ballots.some(({ proposals }) => proposals[slot] !== null);
    return chosen ? up.every(({ learned }) => learned[slot] !== null) : !pending;
  });
  if (done && up.length >= getQuorumSize(state)) {
    const text = 'Every running node has learned all chosen commands.';
    return { tone: 'fresh', title: 'Nothing is left to do', lines: [{ text }] };
  }
  const text =
    up.length < getQuorumSize(state)
      ? `It takes ${getQuorumSize(state)} acceptors to choose a value, and ${up.length} ${up.length === 1 ? 'is' : 'are'} up.`
      : 'The leader cannot finish its slots, and no other node has a ballot left.';
  return { tone: 'calm', title: 'Nothing more can be chosen now', lines: [{ text }] };
}

function createHintFeedback(state: LogState): Feedback {
  const hint = findHint(state);
  if (!hint) return { rule: '', options: [], ...describeIdleState(state) };
  const description = logEngine.describe(state, hint);
  const option = {
    name: 'hint',
    label: 'Take this step',
    ariaLabel: `Take this step: ${description}`,
  };
  return {
    tone: 'calm',
    title: 'Next useful step',
    rule: '',
    lines: [{ text: `${description}.` }],
    options: [{ ...option, action: hint, isLegal: true }],
  };
}
