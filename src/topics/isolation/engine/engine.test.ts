import { describe, expect, test } from 'vitest';
import { drawInt, seedRandom } from '../../../lab/random.ts';
import { CASES } from './cases.ts';
import { isolationEngine as engine } from './engine.ts';
import type { Config } from './play.ts';
import { viewOf } from './run.ts';
import { SYSTEMS } from './systems/levels.ts';
import type { State } from './world.ts';

const caseOf = (id: string) => CASES.find((each) => each.id === id)!;

/** The captions of a run, one a press. */
function told(id: string, system: string, level: string, order: string): readonly string[] {
  let state = engine.init({ ...caseOf(id), system, level }, 1);
  return [...order].map((digit) => {
    const step = engine.step(state, { txn: Number(digit) - 1 });
    state = step.state;
    return engine.caption(state, step.events);
  });
}

test('captions tell who waits, who goes on, and whom the database ends, and why', () => {
  expect(told('doctors', 'postgresql-15', 'repeatable-read', '121212').slice(1, 5)).toEqual([
    'Console 2 reads that ann is 1 and bob is 1.',
    'Console 1 sets ann to 0.',
    'Console 2 sets bob to 0.',
    'Console 1 commits.',
  ]);
  expect(told('dirty-write', 'postgresql-15', 'repeatable-read', '1211')).toEqual([
    'Console 1 sets x to 1.',
    'Console 2 waits for console 1 to end.',
    'Console 1 sets y to 1.',
    'Console 1 commits. PostgreSQL 15 ends the transaction of console 2, since the row has changed since its snapshot was taken.',
  ]);
  expect(told('moving-rows', 'postgresql-15', 'read-committed', '121').at(-1)).toBe(
    'Console 1 commits. Console 2 can go on, and changes no row.',
  );
  expect(told('deadlock', 'mariadb-10.11', 'repeatable-read', '1212').at(-1)).toBe(
    'MariaDB 10.11 ends the transaction of console 2, since the consoles waited for each other in a ring. Console 1 can go on: it sets y to 1.',
  );
});

test('each console has its own view of the table', () => {
  const views = (system: string, level: string) => {
    const config = { ...caseOf('lost-update'), system, level };
    const presses = [0, 1, 1, 1];
    const state = presses.reduce(
      (before, txn) => engine.step(before, { txn }).state,
      engine.init(config, 1),
    );
    const value = (id: number | null) =>
      state.rows[0]!.versions.find((each) => each.id === id)?.value?.v;
    return value(viewOf(state, 0).x!);
  };
  expect(views('postgresql-15', 'read-committed')).toBe(60);
  expect(views('postgresql-15', 'repeatable-read')).toBe(50);
  expect(views('mariadb-10.11', 'repeatable-read')).toBe(50);
  expect(views('sqlite-3', 'deferred')).toBe(50);
});

test('a press that cannot be is refused in words', () => {
  const config = { ...caseOf('dirty-write'), system: 'postgresql-15', level: 'read-committed' };
  const press = (state: State, txn: number) => engine.step(state, { txn }).state;
  const waiting = press(press(engine.init(config, 1), 0), 1);
  expect(engine.refusalReason(waiting, { txn: 1 })).toBe('Console 2 waits for console 1 to end.');
  expect(engine.refusalReason(waiting, { txn: 2 })).toBe('There are only 2 consoles.');
  const over = press(press(waiting, 0), 0);
  expect(engine.refusalReason(over, { txn: 0 })).toBe('The transaction of console 1 has ended.');
  expect(() => press(waiting, 1)).toThrow('Console 2 waits for console 1 to end.');
});

test('the reader’s rule is asked of the rows that are left', () => {
  const config = { ...caseOf('doctors'), system: 'postgresql-15', level: 'repeatable-read' };
  const broken = (order: string) => {
    const states = [...order].reduce(
      (state, digit) => engine.step(state, { txn: Number(digit) - 1 }).state,
      engine.init(config, 1),
    );
    return engine.invariants.rule!(states);
  };
  expect(broken('111222')).toBeNull();
  expect(broken('121212')).toBe('“ann + bob >= 1” does not hold.');
});

test('a system is not asked for what it has no words for', () => {
  const begin = (id: string, system: string, level: string) =>
    engine.init({ ...caseOf(id), system, level }, 1);
  expect(() => begin('doctors-for-update', 'sqlite-3', 'deferred')).toThrow(
    'Console 1, line 1, “read ann, bob for update”: there are no row locks here in SQLite 3.',
  );
  expect(() => begin('doctors-table-lock', 'mariadb-10.11', 'serializable')).toThrow('table locks');
});

function frozen<T>(value: T): T {
  if (typeof value === 'object' && value !== null) {
    Object.freeze(value);
    for (const each of Object.values(value)) frozen(each);
  }
  return value;
}

describe.each(SYSTEMS.flatMap(({ id, levels }) => levels.map((level) => [id, level.id])))(
  '%s, %s',
  (system, level) => {
    test('any run comes to an end, and no step changes the state that it began with', () => {
      let random = seedRandom(7);
      for (const each of CASES) {
        const config: Config = { ...each, system: system!, level: level! };
        let state: State;
        try {
          state = frozen(engine.init(config, 1));
        } catch {
          continue;
        }
        for (let free = engine.enabled(state); free.length > 0; free = engine.enabled(state)) {
          const [drawn, next] = drawInt(random, 0, free.length - 1);
          random = next;
          const step = engine.step(state, free[drawn]!);
          expect(engine.caption(step.state, step.events)).toMatch(/^[A-Z].*\.$/);
          state = frozen(step.state);
        }
        expect(state.txns.every(({ status }) => /committed|rolled back|aborted/.test(status))).toBe(
          true,
        );
        expect(state.locks).toEqual([]);
      }
    });
  },
);
