import { expect, test, vi } from 'vitest';
import { nonNegativeInteger } from './action.ts';
import { createRuleTables } from './rules.ts';

/** Seats that are taken once, and numbers that are higher each time, unless that rule is off. */
interface Seats {
  readonly taken: readonly boolean[];
  readonly highest: number;
  readonly lax?: true;
}

const explainTakenSeat = vi.fn(() => 'Somebody sits there.');
const { row, rulesOf } = createRuleTables<Seats, never, number>();
const sit = row(
  { seat: nonNegativeInteger, number: nonNegativeInteger },
  {
    label: () => 'Sit',
    title: (_, { seat }) => `Seat ${seat} cannot be taken`,
    *conditions({ taken, highest, lax }, { seat, number }) {
      yield {
        holds: !taken[seat],
        rule: 'Take a free seat.',
        explainFailure: explainTakenSeat,
        places: [seat],
      };
      yield {
        holds: number > highest,
        isDisabled: lax === true,
        formula: () => `${number} > ${highest}`,
        rule: 'Draw a higher number.',
        explainFailure: () => [
          { text: `${number} is too low.`, cells: [] },
          { text: 'The last one was higher.', cells: [seat, 0] },
        ],
      };
    },
    apply: (state) => ({ state, events: [] }),
  },
);
const rules = rulesOf(
  { sit },
  {
    seat: ({ taken }, seat) =>
      seat < taken.length
        ? null
        : {
            holds: false,
            rule: 'Take a seat that there is.',
            explainFailure: () => `There are ${taken.length}.`,
          },
  },
);
const seats: Seats = { taken: [true, false], highest: 4 };
const createSit = (seat: number, number: number) => ({ type: 'sit', seat, number }) as const;

test('a refusal names the first rule that is broken, with its reasons and their places', () => {
  expect(rules.getRefusal(seats, createSit(0, 1))).toEqual({
    title: 'Seat 0 cannot be taken',
    rule: 'Take a free seat.',
    reasons: [{ text: 'Somebody sits there.', cells: [0] }],
  });
  expect(rules.refusalReason(seats, createSit(1, 4))).toBe(
    'Seat 1 cannot be taken. The rule: Draw a higher number. 4 is too low. The last one was higher.',
  );
  expect(rules.getRefusal(seats, createSit(1, 5))).toBeNull();
});

test('a field out of its range is refused before the conditions read the state there', () => {
  expect(rules.refusalReason(seats, createSit(2, 9))).toBe(
    'Seat 2 cannot be taken. The rule: Take a seat that there is. There are 2.',
  );
  expect(rules.listConjuncts(seats, createSit(2, 9))).toEqual([]);
});

test('a legality check formats no message', () => {
  explainTakenSeat.mockClear();
  expect(rules.isLegal(seats, createSit(0, 9))).toBe(false);
  expect(rules.isLegal(seats, createSit(1, 9))).toBe(true);
  expect(explainTakenSeat).not.toHaveBeenCalled();
});

test('a rule that is off refuses nothing, and stays among the conjuncts', () => {
  const lax: Seats = { ...seats, lax: true };
  expect(rules.isLegal(lax, createSit(1, 1))).toBe(true);
  expect(rules.listConjuncts(lax, createSit(1, 1))).toEqual([
    { formula: '1 > 4', holds: false, isDisabled: true },
  ]);
});
