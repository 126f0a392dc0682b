import { describe, expect, test } from 'vitest';
import { leftOf } from '../play.ts';
import { systemOf } from '../systems/levels.ts';
import { trialEngine as engine, nextOf, type Trial, type TrialState, wholeOf } from './engine.ts';

const trial = (id: string, level: string, again = false): Trial => ({
  id,
  system: 'postgresql-15',
  level,
  again,
});

/** All orders tried, and one of them opened. */
function opened(of: Trial, order: string): TrialState {
  const tried = wholeOf(of).tiles.length;
  return engine.step({ ...engine.init(of, 1), tried }, { type: 'open', order }).state;
}
const press = (state: TrialState, ...txns: readonly number[]): TrialState =>
  txns.reduce((before, txn) => engine.step(before, { type: 'press', txn }).state, state);

function toItsEnd(state: TrialState): TrialState {
  const next = nextOf(state);
  return next === null ? state : toItsEnd(engine.step(state, next).state);
}

describe.each(systemOf('postgresql-15')!.levels.map(({ id }) => id))('%s', (level) => {
  test.each(['doctors-rows', 'lost-update', 'read-only'])(
    'an order of %s that is opened ends as its tile says',
    (id) => {
      for (const again of [false, true]) {
        const of = trial(id, level, again);
        for (const { order, left } of wholeOf(of).tiles) {
          const end = toItsEnd(opened(of, order)).opened!;
          expect([end.order, leftOf(end.state)]).toEqual([order, left]);
        }
      }
    },
  );
});

test('whoever presses out of turn goes over to another order', () => {
  const begun = press(opened(trial('doctors-rows', 'repeatable-read'), '112221'), 0);
  expect(begun.opened!.order).toBe('112221');
  const other = press(begun, 1);
  expect(other.opened!.order).toBe('121122');
  // The rest is the reader's own.
  expect(nextOf(other)).toBeNull();
  expect(press(other, 1, 1, 0, 0).opened!.order).toBe('122211');
});

test('another level begins the same order anew', () => {
  const begun = press(opened(trial('doctors-rows', 'repeatable-read'), '121212'), 0, 1);
  const { state } = engine.step(begun, {
    type: 'at',
    system: 'postgresql-15',
    level: 'serializable',
    again: false,
  });
  expect(state.opened).toMatchObject({ order: '121212', state: { sent: [] } });
  const { txns } = toItsEnd(state).opened!.state;
  expect(txns.map(({ status }) => status)).toEqual(['committed', 'aborted']);
});

test('what cannot be opened or pressed is refused in words', () => {
  const of = trial('lost-update', 'read-committed');
  const start = engine.init(of, 1);
  expect(engine.refusalReason(start, { type: 'open', order: '111222' })).toBe(
    'This order has not been tried.',
  );
  expect(engine.refusalReason(start, { type: 'press', txn: 0 })).toBe('No order is opened.');
  const waiting = press(opened(of, '121212'), 0, 1, 0, 1);
  expect(engine.refusalReason(waiting, { type: 'press', txn: 1 })).toBe(
    'Bob waits for Ann to end.',
  );
  expect(engine.refusalReason(waiting, { type: 'press', txn: 7 })).toBe(
    'There are only 2 consoles.',
  );
});
