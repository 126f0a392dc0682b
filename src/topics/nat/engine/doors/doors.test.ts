import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  type DoorsAction,
  doorsEngine,
  getRemainingOpenMs,
  type PacketOutcome,
  RULE_TIMEOUT_MS,
  SIDES,
} from './engine.ts';

const A = { type: 'send', by: 'a' } as const;
const B = { type: 'send', by: 'b' } as const;
const WAIT = { type: 'wait' } as const;

function play(moves: readonly DoorsAction[], thief = false) {
  let state = doorsEngine.init({ thief }, 1);
  const fates: (PacketOutcome | null)[] = [];
  for (const move of moves) {
    ({ state } = doorsEngine.step(state, move));
    fates.push(state.lastPacket?.fate ?? null);
  }
  return { state, fates };
}

test('the first packet is dropped, the reply passes, and rules expire after 30 s', () => {
  expect(play([A, B, A]).fates).toEqual(['dead', 'arrived', 'arrived']);
  expect(play([A, A, A]).fates).toEqual(['dead', 'dead', 'dead']);
  expect(play([A, WAIT, WAIT, B]).fates.at(-1)).toBe('arrived');
  expect(play([A, WAIT, WAIT, WAIT, B]).fates.at(-1)).toBe('dead');
});

test('a thief takes the first packet that gets through, and no other', () => {
  expect(play([B, A, A, B], true).fates).toEqual(['dead', 'stolen', 'arrived', 'arrived']);
});

/** Independent model: a host is reachable if it has sent in the last 30 s. */
test('a host is reachable exactly if it has sent recently', async () => {
  const moves = fc.array(fc.constantFrom<DoorsAction>(A, B, WAIT), { maxLength: 12 });
  await fc.assert(
    fc.property(moves, (list) => {
      const { state, fates } = play(list);
      let waits = 0;
      const sent = { a: Number.NEGATIVE_INFINITY, b: Number.NEGATIVE_INFINITY };
      for (const [i, move] of list.entries()) {
        if (move.type === 'wait') waits += 1;
        else {
          const other = move.by === 'a' ? 'b' : 'a';
          expect(fates[i]).toBe(waits - sent[other] < 3 ? 'arrived' : 'dead');
          sent[move.by] = waits;
        }
      }
      for (const side of SIDES) {
        expect(getRemainingOpenMs(state, side) > 0).toBe(waits - sent[side] < 3);
        expect(getRemainingOpenMs(state, side)).toBeLessThanOrEqual(RULE_TIMEOUT_MS);
      }
    }),
    { seed: 20_261_220 },
  );
});
