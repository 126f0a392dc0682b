import { expect, test } from 'vitest';
import { alignRuns } from '#core/align-runs.ts';
import { createDraw } from '#core/random.ts';
import { Session } from './testing/session.ts';

test.each([1, 2, 3, 4, 5, 6])('compared stores have had the same writes (seed %i)', (seed) => {
  const both = (['leveled', 'tiered'] as const).map((strategy) => {
    const session = new Session('empty', { strategy });
    session.pressRandomly(1, createDraw(seed), ['random-writes']);
    session.press('get', 'd');
    session.pressRandomly(3 * (seed - 1), createDraw(seed), [
      'put',
      'delete',
      'get',
      'random-writes',
    ]);
    return session.frames;
  });
  for (const [shown, other] of [both, both.toReversed()]) {
    const counterparts = alignRuns(shown!, other!).map((index) => other![index]!);
    expect(counterparts.map(({ state }) => state.seq)).toEqual(
      shown!.map(({ state }) => state.seq),
    );
  }
});
