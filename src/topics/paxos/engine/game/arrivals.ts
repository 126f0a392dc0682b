import type { Condition } from '../../../../lab/rules.ts';
import { chosenAt } from '../spec/chosen.ts';
import { NONE, type SpecState } from '../spec/types.ts';
import { happened } from './checks.ts';
import {
  findMessage,
  isAway,
  leaderOf,
  learnedBy,
  posted,
  readerOf,
  withMessage,
} from './messages.ts';
import { memberName } from './names.ts';
import type { Cell } from './reasons.ts';
import type { GameEvent, GameState, MessageName } from './types.ts';

/** A message has to arrive before its reader does what it asks for. */
export function arrives(state: GameState, name: MessageName): Condition<Cell> {
  const message = findMessage(state, name);
  return {
    holds: message !== null && message.waiting > 0 && !message.held,
    rule: 'A message has to arrive before it can be answered.',
    explainFailure: () => whereabouts(state, name),
    places: [{ member: name.member, ballot: name.ballot }],
  };
}

/** Where a message is, for a refusal. */
export function whereabouts(state: GameState, name: MessageName): string {
  const { kind, ballot, member } = name;
  const what = `${kind === '1a' || kind === '1b' ? 'promise' : 'vote'} in ballot ${ballot}`;
  const subject =
    kind === '1a' || kind === '2a'
      ? `The message that asks ${memberName(member)} to ${what}`
      : `${memberName(member)}’s ${what}`;
  const message = findMessage(state, name);
  if (!message) return `${subject} was never sent.`;
  if (message.dropped) return `${subject} was lost on the way.`;
  if (message.held) return `${subject} is held back.`;
  if (message.waiting > 0) return `${subject} is still on its way.`;
  return `${subject} has reached ${memberName(readerOf(state, name))} already.`;
}

/** A message arrives, and its answer sets out, or arrives with it. */
export function answered(
  state: GameState,
  spec: SpecState,
  asked: MessageName,
  answer: MessageName,
): GameState {
  const waiting = Math.max(0, (findMessage(state, asked)?.waiting ?? 0) - 1);
  const taken = withMessage(state.post, asked, { waiting, arrived: 1 });
  // A leader who is away hears nothing, so the answer waits for its return.
  const heard = state.config.replies === 'at-once' && !isAway(state, readerOf(state, answer));
  return { ...state, spec, post: posted(taken, [answer], heard) };
}

/** What follows from votes at once: a value is decided, a leader learns of it. */
export function outcomes(before: GameState, after: GameState): readonly GameEvent[] {
  const old = chosenAt(before.spec);
  const decided = chosenAt(after.spec)
    .filter(({ ballot, value }) => !old.some((c) => c.ballot === ballot && c.value === value))
    .map(({ ballot, value }) => happened('decide', { ballot, value }));
  const learned: GameEvent[] = [];
  for (let ballot = 0; ballot < after.config.board.ballots; ballot += 1) {
    const value = learnedBy(after, ballot);
    if (value === NONE || learnedBy(before, ballot) !== NONE) continue;
    learned.push(happened('learn', { ballot, value, member: leaderOf(after, ballot) }));
  }
  return [...decided, ...learned];
}
