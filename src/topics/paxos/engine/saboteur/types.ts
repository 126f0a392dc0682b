import * as v from 'valibot';
import { type ActionOf, actionSchema, nonNegativeInteger } from '../../../../lab/action.ts';
import type { BrokenRule, SpecState } from '../spec/types.ts';

/** The rules among which the reader looks for the one that is off. */
export const SUSPECTS = [
  'ignore-votes',
  'break-promise',
  'copy-any',
  'lower-overwrites',
] as const satisfies readonly BrokenRule[];
export type Suspect = (typeof SUSPECTS)[number];

/** A leader's message that has not been read: a request for a promise, or for a vote. */
export interface Mail {
  readonly kind: 'promise' | 'vote';
  readonly ballot: number;
  readonly to: number;
  readonly copies: number;
}

export interface SaboteurState {
  /** The counted state: what the machines have written down and sent. */
  readonly spec: SpecState;
  readonly mail: readonly Mail[];
  /** Who is silent, one bit each. */
  readonly silent: number;
  /** The ballot whose leader is at work; `NONE` where nobody leads. */
  readonly leads: number;
  /** Who has promised that leader, in the order in which it heard of it. */
  readonly heard: readonly number[];
  /** What the reader has said of the missing rule. */
  readonly guesses: readonly Suspect[];
}

const message = {
  kind: v.picklist(['promise', 'vote']),
  ballot: v.pipe(nonNegativeInteger, v.maxValue(7)),
  to: v.pipe(nonNegativeInteger, v.maxValue(6)),
} as const;
const machine = { member: message.to } as const;

export const saboteurActions = v.variant('type', [
  actionSchema('deliver', message),
  actionSchema('copy', message),
  actionSchema('lose', message),
  actionSchema('silence', machine),
  actionSchema('wake', machine),
  actionSchema('guess', { rule: v.picklist(SUSPECTS) }),
]);
export type SaboteurAction = ActionOf<typeof saboteurActions>;

/** What happened, the machines' own deeds included. */
export interface SaboteurEvent {
  readonly kind:
    | 'ask'
    | 'promise'
    | 'propose'
    | 'vote'
    | 'win'
    | 'late'
    | 'copy'
    | 'lose'
    | 'silence'
    | 'wake'
    | 'right'
    | 'wrong';
  readonly ballot: number;
  readonly member: number;
  readonly value: number;
  /** Of a proposal: whose vote it takes over; `NONE` where the leader chose by itself. */
  readonly because: number;
}
