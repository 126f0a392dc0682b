import { expect, test } from 'vitest';
import { getStateAt } from '../../kit/testing/frames.ts';
import { type CartState, findShipment, query } from './engine.ts';
import piece from './piece.ts';

type Log = CartState['log'];
const permute = (entries: Log): Log[] =>
  entries.length === 0
    ? [[]]
    : entries.flatMap((entry, i) =>
        permute(entries.toSpliced(i, 1)).map((rest) => [entry, ...rest]),
      );

test.each([
  ['calm-checkout', ['', 'book', 'book,pen', 'pen']],
  ['calm-coordinate', ['pen']],
  ['calm-listed', ['pen']],
])('%s can ship %j', (id, expected) => {
  const end = getStateAt<CartState>(piece, id, 'end');
  const shipments = permute([0, 1, 2, 'checkout']).map((log) =>
    findShipment({ ...end, log: [...log, 'confirmation'] })!.items.join(),
  );
  expect(new Set(shipments)).toEqual(new Set(expected));
});

test('a late removal shrinks only the cart', () => {
  const end = getStateAt<CartState>(piece, 'calm-checkout', 'end');
  expect(findShipment(end)!.items).toEqual(['book', 'pen']);
  expect(query(end)).toEqual({ added: ['book', 'pen'], cart: ['pen'] });
});

test('the older quantity wins if it arrives last', () => {
  expect(query(getStateAt(piece, 'calm-quantity', 'end')).cart).toEqual(['2 pens']);
});

test('an update is admitted only after its dependency, so the newer quantity wins', () => {
  expect(query(getStateAt(piece, 'calm-admission', 'rejected')).cart).toEqual([]);
  const end = getStateAt<CartState>(piece, 'calm-admission', 'end');
  expect(end.log).toEqual(['rejected', 0, 1]);
  expect(query(end).cart).toEqual(['3 pens']);
});
