import { range } from 'd3-array';
import {
  appliedBy,
  chosenIn,
  currentBallot,
  dutiesOf,
  leaderOf,
  quorumOf,
} from '../engine/log/derived.ts';
import { logEngine } from '../engine/log/engine.ts';
import { memberName, slotList, slotName } from '../engine/log/names.ts';
import { type LogAction, rules } from '../engine/log/rules.ts';
import { type Command, type LogState, NO_OP, NONE } from '../engine/log/types.ts';
import { nextUseful } from '../engine/log/useful.ts';
import type { Answer, AnswerPick } from './answer.ts';

/** What a press asks for: a move, or the choice of what to propose for a slot. */
export type LogPress =
  | LogAction
  | { readonly type: 'choose'; readonly ballot: number; readonly slot: number };

/** What the next useful move is about: one cell, a member's whole row, its name, or its hat. */
export interface Halo {
  readonly on: 'cell' | 'row' | 'name' | 'hat';
  readonly member: number;
  readonly slot: number;
}

/** The next useful move; where all is done, a client that sends one more command. */
export function hintOf(state: LogState): LogAction | null {
  const useful = nextUseful(state);
  if (useful) return useful;
  return rules.isLegal(state, { type: 'submit' }) ? { type: 'submit' } : null;
}

export function haloOf(state: LogState, hint: LogAction | null): Halo | null {
  switch (hint?.type) {
    case 'accept':
      return { on: 'cell', member: hint.member, slot: hint.slot };
    case 'propose':
      return { on: 'cell', member: leaderOf(state, hint.ballot), slot: hint.slot };
    case 'promise':
      return { on: 'row', member: hint.member, slot: NONE };
    case 'ask':
      return { on: 'hat', member: leaderOf(state, hint.ballot), slot: NONE };
    case 'catch-up':
      return { on: 'name', member: hint.member, slot: NONE };
    default:
      return null;
  }
}

/** The cell's own next step; where it has none, the one whose refusal says most. */
export function pressOf(state: LogState, member: number, slot: number): LogPress {
  const ballot = currentBallot(state);
  const hint = nextUseful(state);
  if (hint?.type === 'promise' && hint.member === member) return hint;
  const vote = range(state.config.ballots)
    .toReversed()
    .map((b): LogAction => ({ type: 'accept', ballot: b, slot, member }))
    .find((action) => rules.isLegal(state, action));
  if (vote) return vote;
  const mine = ballot !== NONE && leaderOf(state, ballot) === member;
  if (mine && mayChoose(state, ballot, slot)) return { type: 'choose', ballot, slot };
  const promise: LogAction = { type: 'promise', ballot: Math.max(0, ballot), member };
  if (ballot !== NONE && rules.isLegal(state, promise)) return promise;
  const learn: LogAction = { type: 'learn', member, slot };
  if (rules.isLegal(state, learn) || state.members[member]!.known[slot] !== null) return learn;
  if (mine && state.terms[ballot]!.proposed[slot] === null) return tried(state, ballot, slot);
  const newest = state.terms.findLastIndex((t) => t.asked);
  if (newest === NONE) return { type: 'promise', ballot: 0, member };
  return { type: 'accept', ballot: ballot === NONE ? newest : ballot, slot, member };
}

/** Whether pressing something does what it asks for. */
export function isOpen(state: LogState, press: LogPress): boolean {
  return press.type === 'choose' || rules.isLegal(state, press);
}

/** Whether there is something to propose for a slot, and a leader who may. */
function mayChoose(state: LogState, ballot: number, slot: number): boolean {
  return proposalsFor(state, ballot, slot).some((action) => rules.isLegal(state, action));
}

/** A proposal whose refusal says what the leader waits for. */
function tried(state: LogState, ballot: number, slot: number): LogAction {
  const sent = state.config.commands.slice(0, state.submitted);
  const value = dutiesOf(state, ballot)[slot]!.value ?? sent.at(-1) ?? NO_OP;
  return { type: 'propose', ballot, slot, value };
}

/** All that a leader might think of for a slot: what is reported, a no-op, and what waits. */
export function proposalsFor(state: LogState, ballot: number, slot: number): readonly LogAction[] {
  const term = state.terms[ballot]!;
  const { known } = state.members[leaderOf(state, ballot)]!;
  const reported = term.heard.flatMap(({ votes }) => votes[slot] ?? []);
  const votes = reported.toSorted((a, b) => b.ballot - a.ballot).map((vote) => vote.value);
  const placed = new Set<Command | null>([...known, ...term.proposed]);
  const waiting = state.config.commands.slice(0, state.submitted).filter((c) => !placed.has(c));
  return [...new Set([...votes, NO_OP, ...waiting])].map((value) => ({
    type: 'propose',
    ballot,
    slot,
    value,
  }));
}

/** The lowest ballot that a member may still ask for, or the highest that it leads. */
export function nextBallot(state: LogState, member: number): number {
  const own = range(state.config.ballots).filter((b) => leaderOf(state, b) === member);
  const legal = own.find((ballot) => rules.isLegal(state, { type: 'ask', ballot }));
  return legal ?? own.findLast((b) => b <= state.members[member]!.promised) ?? own.at(-1) ?? NONE;
}

/** A press on a member's hat; `null` where it leads no ballot. */
export function hatPress(state: LogState, member: number): LogAction | null {
  const ballot = nextBallot(state, member);
  return ballot === NONE ? null : { type: 'ask', ballot };
}

/** The words that make a reader press, or not. */
export function pressWords(state: LogState, press: LogPress): string {
  if (press.type === 'choose') {
    return `Choose what ${memberName(leaderOf(state, press.ballot))} proposes for ${slotName(press.slot)}`;
  }
  return rules.isLegal(state, press)
    ? logEngine.describe(state, press)
    : 'See why nothing is to be done';
}

/** What the reader has before it, beside the frame. */
export interface Asked {
  /** The move that was refused. */
  readonly tried: LogAction | null;
  /** The slot that it chooses a value for. */
  readonly slot: number | null;
  /** The member whose menu is open. */
  readonly member: number | null;
}

/** What stands below the log when it can be played. */
export function answerOf(state: LogState, { tried, slot, member }: Asked): Answer {
  const refused = tried && rules.getRefusal(state, tried);
  if (refused) {
    const { title, rule, reasons } = refused;
    const picks = tried.type === 'propose' ? choices(state, tried.ballot, tried.slot) : [];
    return {
      tone: 'refused',
      title,
      rule: `The rule: ${rule}`,
      lines: reasons.map(({ text }) => ({ text })),
      picks: picks.some((pick) => pick.may) ? picks : [],
    };
  }
  const ballot = currentBallot(state);
  if (slot !== null && ballot !== NONE) return choiceAnswer(state, ballot, slot);
  if (member !== null && member < state.config.members) return menuAnswer(state, member);
  return hintAnswer(state);
}

function choiceAnswer(state: LogState, ballot: number, slot: number): Answer {
  const leader = memberName(leaderOf(state, ballot));
  const duty = dutiesOf(state, ballot)[slot]!;
  const why: Readonly<Record<typeof duty.kind, string>> = {
    copy: 'A vote is reported for it. Try another value to see what stands against it.',
    gap: 'No vote is reported for it, so any value is safe. A no-op is quickest, and brings no new command before the ones behind it.',
    free: 'No vote is reported for it or behind it.',
    known: '',
    proposed: '',
  };
  return {
    tone: 'active',
    title: `What does ${leader} propose for ${slotName(slot)}?`,
    rule: '',
    lines: [{ text: why[duty.kind] }],
    picks: choices(state, ballot, slot),
  };
}

function choices(state: LogState, ballot: number, slot: number): readonly AnswerPick[] {
  const words = { copy: 'copy', gap: 'fill', free: 'put', known: '', proposed: '' } as const;
  const kind = dutiesOf(state, ballot)[slot]!.kind;
  return proposalsFor(state, ballot, slot).flatMap((action) => {
    if (action.type !== 'propose') return [];
    const may = rules.isLegal(state, action);
    const says = may
      ? logEngine.describe(state, action)
      : `Try ${action.value} for ${slotName(slot)}`;
    const word = `${may ? `${words[kind]} ` : ''}${action.value}`;
    return [{ name: `pick-${action.value}`, word, says, action, may }];
  });
}

/** What can be done to one member. */
function menuAnswer(state: LogState, member: number): Answer {
  const { up, promised } = state.members[member]!;
  const applied = appliedBy(state, state.members[member]!);
  const ballot = currentBallot(state);
  const moves: (LogAction | null)[] = up
    ? [
        ballot === NONE ? null : { type: 'promise', ballot, member },
        { type: 'catch-up', member },
        hatPress(state, member),
        { type: 'crash', member },
      ]
    : [{ type: 'restart', member }];
  const has = promised === NONE ? 'has promised nothing' : `has promised ballot ${promised}`;
  const log = applied.length === 0 ? 'applied nothing' : `applied ${slotList(applied)}`;
  return {
    tone: 'active',
    title: memberName(member),
    rule: '',
    lines: [{ text: `It ${up ? 'is there' : 'is down'}, ${has} and ${log}.` }],
    picks: moves.flatMap((action) => (action ? [pickOf(state, action)] : [])),
  };
}

const WORDS: Readonly<Record<LogAction['type'], (action: LogAction) => string>> = {
  submit: () => 'Send a command',
  ask: (action) => `Ask for ballot ${'ballot' in action ? action.ballot : ''}`,
  promise: (action) => `Promise ballot ${'ballot' in action ? action.ballot : ''}`,
  propose: () => 'Propose',
  accept: () => 'Accept',
  learn: () => 'Learn',
  'catch-up': () => 'Catch up',
  crash: () => 'Crash',
  restart: () => 'Restart',
};

function pickOf(state: LogState, action: LogAction): AnswerPick {
  const may = rules.isLegal(state, action);
  const word = WORDS[action.type](action);
  const says = may ? logEngine.describe(state, action) : `${word}: see why not`;
  return { name: `do-${action.type}`, word, says, action, may };
}

/** Why there is no useful move. */
function restWords(state: LogState): Pick<Answer, 'tone' | 'title' | 'lines'> {
  const up = state.members.filter((member) => member.up);
  const slots = range(state.config.slots);
  const done = slots.every((slot) => {
    const chosen = chosenIn(state, slot);
    const pending = state.terms.some(({ proposed }) => proposed[slot] !== null);
    return chosen ? up.every(({ known }) => known[slot] !== null) : !pending;
  });
  if (done && up.length >= quorumOf(state)) {
    const text = 'Who is there knows all that is chosen, and all commands are sent.';
    return { tone: 'fresh', title: 'Nothing is left to do', lines: [{ text }] };
  }
  const text =
    up.length < quorumOf(state)
      ? `It takes ${quorumOf(state)} members to choose anything, and ${up.length} ${up.length === 1 ? 'is' : 'are'} up.`
      : 'The leader cannot finish what it has begun, and nobody else has a ballot left.';
  return { tone: 'calm', title: 'Nothing more can be chosen now', lines: [{ text }] };
}

function hintAnswer(state: LogState): Answer {
  const hint = hintOf(state);
  if (!hint) return { rule: '', picks: [], ...restWords(state) };
  const words = logEngine.describe(state, hint);
  const pick = { name: 'hint', word: 'Make the move', says: `Make the move: ${words}` };
  return {
    tone: 'calm',
    title: 'Next useful move',
    rule: '',
    lines: [{ text: `${words}.` }],
    picks: [{ ...pick, action: hint, may: true }],
  };
}
