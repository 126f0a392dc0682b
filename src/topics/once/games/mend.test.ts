import { expect, test } from 'vitest';
import { searchPar } from '#core/testing/search-par.ts';
import { challenges } from './challenges.ts';
import { type MendAction, type MendConfig, mendEngine } from './mend.ts';

test.each([
  ['mend-it', 2],
  ['no-unique-order', 3],
])('%s has par %i', async (id, par) => {
  const challenge = challenges.find((each) => each.id === id)!;
  expect([challenge.par, await searchPar(challenge)]).toEqual([par, par]);
});

const play = (lockedLine: MendConfig['lockedLine'], ...actions: MendAction[]) =>
  actions.reduce(
    (state, action) => mendEngine.step(state, action).state,
    mendEngine.init({ lockedLine }, 1),
  );
const uniqueOrder: MendAction = { type: 'edit', edit: { kind: 'toggle', line: 'order' } };
const keyFirst: MendAction = { type: 'edit', edit: { kind: 'insert', line: 'key', at: 1 } };

test('without the provider’s key the game ends at one bad cut, and no sooner', async () => {
  expect(() => play('charge', { type: 'edit', edit: { kind: 'toggle', line: 'charge' } })).toThrow(
    'takes no key',
  );
  expect(() => play('charge', uniqueOrder, { type: 'concede' })).toThrow('fewer red tiles');
  expect(play('charge', uniqueOrder, keyFirst, { type: 'concede' }).hasConceded).toBe(true);
  const challenge = challenges.find(({ id }) => id === 'no-key-at-the-provider')!;
  expect(await searchPar(challenge)).toBe(challenge.par);
});

test('the third edit reveals the result of the search', () => {
  const caption = (...edits: MendAction[]) => mendEngine.caption(play('charge', ...edits), []);
  expect(caption(uniqueOrder, keyFirst)).not.toContain('2,013');
  expect(caption(uniqueOrder, keyFirst, uniqueOrder)).toContain('2,013');
});

test('the answer stays last', () => {
  expect(() => play(null, { type: 'edit', edit: { kind: 'move', from: 2, to: 0 } })).toThrow(
    'stays last',
  );
});
