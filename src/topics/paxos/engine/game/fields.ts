import * as v from 'valibot';
import { nonNegativeInteger } from '../../../../lab/action.ts';
import { BROKEN_RULES } from '../spec/types.ts';

/** The largest board that a game may be played on. */
export const LARGEST = { acceptors: 9, values: 6, ballots: 16 } as const;

const upTo = (most: number) => v.pipe(nonNegativeInteger, v.maxValue(most));
export const ballot = upTo(LARGEST.ballots - 1);
export const member = upTo(LARGEST.acceptors - 1);
export const value = upTo(LARGEST.values - 1);
export const message = {
  kind: v.picklist(['1a', '1b', '2a', '2b']),
  ballot,
  member,
  value: v.union([v.literal(-1), value]),
} as const;

const size = (most: number) => v.pipe(upTo(most), v.minValue(1));
const quorums = v.pipe(v.array(size(2 ** LARGEST.acceptors - 1)), v.minLength(1), v.maxLength(130));
export const board = v.pipe(
  v.strictObject({
    acceptors: size(LARGEST.acceptors),
    values: size(LARGEST.values),
    ballots: size(LARGEST.ballots),
    quorums1: quorums,
    quorums2: quorums,
    broken: v.nullable(v.picklist(BROKEN_RULES)),
  }),
  v.check(
    ({ acceptors, quorums1, quorums2 }) =>
      [...quorums1, ...quorums2].every((q) => q < 2 ** acceptors),
    'A quorum names a member who is not there',
  ),
);
