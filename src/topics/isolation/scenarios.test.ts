import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../lab/slices.ts';
import type { AnyFrame } from '../../lab/timeline.ts';
import { computeFrames, createMainRun } from '../../lab/timeline.ts';
import { Misread } from './engine/language/parse.ts';
import { everyOrder, tallyOf } from './engine/orders.ts';
import { type Trial, troubleWith, wholeOf } from './engine/trial/engine.ts';
import { marksOf } from './engine/trial/marks.ts';
import { consolesView } from './figures/consoles-view.ts';
import { scenarios } from './scenarios.ts';
import { judged } from './sql/answer.ts';
import { yoursScenarios } from './yours-scenarios.ts';

const framesOf = (id: string): readonly AnyFrame[] => {
  const scenario = scenarios.find((each) => each.id === id)!;
  return computeFrames(scenario, createMainRun(scenario));
};
const captionsOf = (id: string): readonly string[] =>
  framesOf(id).map(({ state, events }) =>
    scenarios.find((each) => each.id === id)!.engine.caption(state, events),
  );
const trial = (id: Trial['id'], level: string, again = false): Trial => ({
  id,
  system: 'postgresql-15',
  level,
  again,
});

test('the doctors’ orders go wrong as often as in PostgreSQL', () => {
  // Counted in the recorded runs of PostgreSQL 15.18.
  const counts = ['read-committed', 'repeatable-read', 'serializable'].map((level) => {
    const { orders, wrong, aborts } = wholeOf(trial('doctors-rows', level)).tally;
    return [orders, wrong.state + wrong.reads, aborts];
  });
  expect(counts).toEqual([
    [20, 18, 0],
    [20, 18, 0],
    [20, 0, 18],
  ]);
  const { tally, tiles } = wholeOf(trial('doctors-rows', 'serializable', true));
  expect([tally.wrong.state, tally.wrong.reads]).toEqual([0, 0]);
  expect(tiles.flatMap(({ marks }) => marks).every(({ as }) => as === 'sent')).toBe(true);
});

test('each frame tries one more order, and the last one sums up', () => {
  const captions = captionsOf('doctors');
  expect(captions).toHaveLength(21);
  expect(captions[1]).toBe('Ann, Ann, Ann, Bob, Bob, and Bob: one is on call.');
  expect(captions[20]).toBe(
    'In 18 of 20 orders nobody is on call in the end. The database reports no error.',
  );
});

test('a tile marks who waits, who is refused, and what is never sent', () => {
  const as = (id: Trial['id'], level: string, order: string) =>
    marksOf(wholeOf(trial(id, level)).config, order)
      .map((mark) => `${mark.txn + 1} ${mark.as}`)
      .join(', ');
  expect(as('lost-update', 'read-committed', '121212')).toBe(
    '1 sent, 2 sent, 1 sent, 2 waits, 1 sent, 2 sent',
  );
  expect(as('lost-update', 'repeatable-read', '121122')).toBe(
    '1 sent, 2 sent, 1 sent, 1 sent, 2 refused, 2 dropped',
  );
});

test('a caption says what a console does not see', () => {
  const captions = captionsOf('both-leave');
  expect(captions[4]).toBe('Bob leaves. He does not see that Ann has left.');
  expect(captionsOf('fifty-plus-ten').at(5)).toBe('Console 1 reads that x is 70.');
  expect(captionsOf('one-is-stopped').at(-1)).toContain('ends the transaction of Bob');
});

test('a report that changes nothing makes an order impossible', () => {
  expect(captionsOf('no-report').at(-1)).toContain('as if Bob had come first, then Ann.');
  expect(captionsOf('report').at(-1)).toContain(
    'The report says that Ann came before Bob, and the fee says the opposite.',
  );
  const { config, tally } = wholeOf(trial('read-only', 'repeatable-read'));
  expect(tally.wrong).toEqual({ state: 0, reads: 3 });
  const writers = { ...config, txns: config.txns.slice(0, 2) };
  expect(tallyOf(runToEnd(everyOrder(writers))).wrong).toEqual({ state: 0, reads: 0 });
});

test('arrows show who read what others changed, until one has to go', () => {
  const arrowsAt = (id: string) => {
    const frames = framesOf(id);
    return frames.map(({ state }, at) =>
      consolesView(
        state,
        frames.slice(0, at + 1).map(({ events }) => events),
      ).dependencies.map(({ says, inRow }) => `${says}${inRow ? '!' : ''}`),
    );
  };
  expect(arrowsAt('two-in-a-row').slice(1)).toEqual([
    [],
    ['Bob read what Ann then changed'],
    ['Bob read what Ann then changed'],
    ['Bob read what Ann then changed!', 'Cleo read what Bob then changed!'],
  ]);
  expect(arrowsAt('both-leave').flat()).toEqual([]);
});

test('one’s own transactions are tried, or what is wrong with them is said', () => {
  const own = (start: Record<string, number>, ...txns: readonly (readonly string[])[]): Trial => ({
    ...trial('own', 'read-committed'),
    own: { texts: txns.map((lines) => lines.join('\n')), start, txns },
  });
  const add = ['read x', 'set x = x + 10', 'commit'];
  expect(troubleWith(own({ x: 50 }, add, add))).toBeNull();
  expect(wholeOf(own({ x: 50 }, add, add)).tally.wrong.state).toBe(18);
  expect(troubleWith(own({ x: 50 }, add, ['raed x']))).toMatch(/^Console 2, line 1, “raed x”: /);
  expect(troubleWith(own({ x: 50 }, add, []))).toBe('Both consoles need a line.');
  const five = [...add.slice(0, 2), ...add];
  const { tiles, tally } = wholeOf(own({ x: 50 }, five, five));
  expect(tally.orders).toBe(252);
  // One tile for all in which the same happens.
  expect(tiles.length).toBeLessThan(30);
  expect(tiles.reduce((sum, { orders }) => sum + orders, 0)).toBe(252);
  const seven = [...add.slice(0, 2), ...five];
  expect(troubleWith(own({ x: 50 }, seven, seven))).toContain('3,432 orders');
});

test('a rule of the reader’s decides what is wrong', () => {
  const add = ['read x', 'set x = x + 10', 'commit'];
  const wrong = (rule: string) => {
    const own = { texts: ['', ''], start: { x: 50 }, txns: [add, add], rule };
    return wholeOf({ ...trial('own', 'read-committed'), own }).tally.wrong.state;
  };
  expect(wrong('x = 70')).toBe(18);
  expect(wrong('x >= 60')).toBe(0);
  expect(wrong('one row with v = 70')).toBe(18);
  expect(wrong('at most one row where v > 0')).toBe(0);
  expect(() => wrong('one row too many')).toThrow(Misread);
});

describe('the accidents that people know by name', () => {
  test.each(yoursScenarios)('$title', ({ id, config }) => {
    const { orders, wrong } = wholeOf(config).tally;
    const pasted = runToEnd(judged(config.own.texts, config.system, config.level));
    expect([pasted.tally.orders, pasted.harmed]).toEqual([orders, wrong.state + wrong.reads]);
    const captions = captionsOf(id);
    expect(captions.at(-1)).toBe(SAID[id]);
  });
});

/** Counted on PostgreSQL 15.18, in the cases booking, booking-parent, lost-update, doctors and read-skew. */
const SAID: Readonly<Record<string, string>> = Object.fromEntries(
  [
    ['yours', 'In 18 of 20 orders the slot is booked twice.'],
    ['booking-with-lock', 'In 68 of 70 orders the slot is booked twice.'],
    ['spent-twice', 'In 18 of 20 orders the same money is spent twice.'],
    ['lost-addition', 'In 18 of 20 orders one of the two changes is lost.'],
    ['on-call', 'In 18 of 20 orders nobody is on call in the end.'],
    ['half-a-transfer', 'In 3 of 20 orders somebody reads what no order of the two explains.'],
  ].map(([id, said]) => [
    id,
    `${said} The nearest way there takes two switches between the consoles.`,
  ]),
);
