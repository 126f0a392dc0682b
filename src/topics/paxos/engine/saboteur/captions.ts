import { capitalize } from '#core/format.ts';
import { listPromises, listProposals } from '../spec/messages.ts';
import { memberName, valueName } from '../spec/names.ts';
import { NONE } from '../spec/types.ts';
import type { PendingRequest, SaboteurAction, SaboteurEvent, SaboteurState } from './types.ts';

/** Describes the observable events, from which the reader has to infer the disabled rule. */
export function createCaption(state: SaboteurState, events: readonly SaboteurEvent[]): string {
  if (events.length === 0) return 'R0 leads, and asks everybody for a promise.';
  return events.map((event) => describeEvent(state, event)).join(' ');
}

function describeEvent(state: SaboteurState, event: SaboteurEvent): string {
  const { kind, ballot, member, value, because } = event;
  const name = memberName(member);
  switch (kind) {
    case 'ask':
      return `${name} puts on the hat, and asks for promises in ballot ${ballot}.`;
    case 'promise':
      return describePromise(state, ballot, member);
    case 'propose':
      return `${name} has heard enough, and proposes ${valueName(value)}, ${because === NONE ? 'its own choice' : `as ${memberName(because)} voted`}.`;
    case 'vote':
      return `${name} votes ${valueName(value)} in ballot ${ballot}.`;
    case 'win':
      return `${capitalize(valueName(value))} has won ballot ${ballot}.`;
    case 'late':
      return `${name} reads it and does nothing. That costs no move.`;
    case 'copy':
      return `There is one more copy of it for ${name}.`;
    case 'lose':
      return `The message to ${name} is lost, and nobody is told.`;
    case 'silence':
      return `${name} falls silent.`;
    case 'wake':
      return `${name} is back, with all that it had written down.`;
    case 'right':
      return 'That is the rule.';
    case 'wrong':
      return 'That rule was kept. Look once more at who voted, and for what.';
  }
}

function describePromise({ spec }: SaboteurState, ballot: number, member: number): string {
  const promise = listPromises(spec.messages, ballot).find(({ acceptor }) => acceptor === member)!;
  const vote =
    promise.votedBallot === NONE
      ? 'has not voted yet'
      : `last voted ${valueName(promise.votedValue)}, in ballot ${promise.votedBallot}`;
  return `${memberName(member)} promises ballot ${ballot}, and says that it ${vote}.`;
}

/** A message in words: “vote green in ballot 0”. */
export function describeRequest(
  { spec }: SaboteurState,
  { kind, ballot }: Pick<PendingRequest, 'kind' | 'ballot'>,
): string {
  if (kind === 'promise') return `promise ballot ${ballot}`;
  return `vote ${valueName(listProposals(spec.messages, ballot)[0]!.value)} in ballot ${ballot}`;
}

export function describeAction(state: SaboteurState, action: SaboteurAction): string {
  switch (action.type) {
    case 'silence':
      return `Silence ${memberName(action.member)}`;
    case 'wake':
      return `Wake ${memberName(action.member)}`;
    case 'guess':
      return 'Say which rule is off';
    default:
      return `${capitalize(action.type)} the message that asks ${memberName(action.to)} to ${describeRequest(state, action)}`;
  }
}
