import { describe, expect, test } from 'vitest';
import type { CommandContext } from '../../lab/topic.ts';
import { commands } from './commands.ts';

const contextOf = (file: unknown): CommandContext => ({
  readFile: async () => new TextEncoder().encode(JSON.stringify(file)),
  listFiles: () => Promise.reject(new Error('It lists no files.')),
  now: () => 0,
});

async function orders(name: string, place: string, file: unknown = null, cures = false) {
  const [system, level] = place.split(' ');
  const options = { system, level, ...(cures && { cures: true as const }) };
  const input = { arguments: { case: name }, options };
  const { output } = await commands[0]!.run(input, contextOf(file));
  return JSON.parse(JSON.stringify(output));
}

test('orders counts what goes wrong, and shows one of each outcome', async () => {
  const document = await orders('doctors', 'postgresql-15 repeatable-read');
  expect(document).toMatchObject({
    orders: 20,
    wrong: { state: 18, reads: 0 },
    waits: 0,
    aborts: 0,
  });
  expect(document.outcomes[0]).toEqual({
    orders: 18,
    order: '112122',
    trace: '1=ann:1,bob:1 1 2=ann:1,bob:1 1 2 2',
    left: 'ann:0 bob:0',
    verdict: 'state',
  });
});

describe('cures', () => {
  const cured = async (name: string, place: string, file: unknown = null) => {
    const { cures } = await orders(name, place, file, true);
    return cures.map((each: Record<string, unknown>) => {
      const { cure, level, cures: helps, waits, aborts, impossible } = each;
      if (impossible) return `${cure}: ${impossible}`;
      return `${cure}${cure === 'level' ? ` ${level}` : ''}: ${helps} ${waits}/${aborts}`;
    });
  };

  test('for a booking, in the order in which to try them', async () => {
    expect(await cured('booking', 'postgresql-15 read-committed')).toEqual([
      'constraint: true 12/18',
      'atomic: No new value is an old one plus or minus a number.',
      'for-update: false 0/0',
      'parent-row: true 68/0',
      'level repeatable-read: false 0/0',
      'level serializable: true 0/18',
      'retry: false 0/0',
    ]);
  });

  test('for a lost update', async () => {
    expect(await cured('lost-update', 'postgresql-15 repeatable-read')).toEqual([
      'constraint: No two transactions insert a row of the same value.',
      'atomic: true 4/4',
      'for-update: true 18/18',
      'parent-row: true 68/68',
      'level read-committed: false 12/0',
      'level serializable: true 12/18',
      'retry: true 12/18',
    ]);
  });

  test('and each names the levels at which it is none', async () => {
    const { cures } = await orders('booking', 'postgresql-15 read-committed', null, true);
    const parent = cures.find(({ cure }: { cure: string }) => cure === 'parent-row');
    expect(parent.failsAt).toEqual([
      { system: 'postgresql-15', level: 'repeatable-read', wrong: 68 },
    ]);
  });

  test('a row is still read where something else depends on it', async () => {
    const txn = ['read x', 'set x = x - 5', 'set y = x', 'commit'];
    const file = { start: { x: 9, y: 0 }, txns: [txn, ['add x 1; commit']] };
    const { cures } = await orders('my.json', 'postgresql-15 read-committed', file, true);
    const atomic = cures.find(({ cure }: { cure: string }) => cure === 'atomic');
    expect(atomic.txns[0]).toEqual(['read x', 'add x -5', 'set y = x', 'commit']);
  });
});

describe('what is wrong is said', () => {
  const place = 'postgresql-15 read-committed';
  const txns = [['read x', 'commit']];
  test.each([
    ['nobody', place, null, 'There is no case nobody; there are dirty-write, '],
    ['doctors', 'oracle serializable', null, '--system takes one of postgresql-15, '],
    ['doctors', 'sqlite-3 serializable', null, '--level takes one of deferred and immediate'],
    ['my.json', place, { txns }, 'my.json: start: '],
    ['my.json', place, { start: { 'x’': 1 }, txns }, 'my.json: start.x’: '],
    [
      'my.json',
      place,
      { start: {}, txns: [['raed x', 'commit']] },
      'Console 1, line 1, “raed x”: ',
    ],
    [
      'my.json',
      place,
      { start: {}, txns: Array(4).fill(Array(9).fill('commit')) },
      ' orders of these lines',
    ],
  ])('%s, %s, %j', async (name, where, file, message) => {
    await expect(orders(name, where, file)).rejects.toThrow(message);
  });
});
