import { expect, test } from 'vitest';
import { openLink } from '#core/link.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { getBranch } from '#core/timeline.ts';
import type { Exploration } from '../engine/exploration/setup.ts';
import { createInitialState } from '../engine/scheduler.ts';
import type { SimulatorState } from '../engine/simulator/engine.ts';
import { analyzeSetup, FIX_IDS, getSetupError, type Setup } from '../engine/simulator/setup.ts';
import { listSteps } from '../engine/steps.ts';
import { findSystem, SYSTEMS } from '../engine/systems/levels.ts';
import { presetScenarios } from '../scenarios/presets.ts';
import { getEditableSql, parseEditedSql } from './edited-sql.ts';
import { createSessionsView } from './picture/sessions-view.ts';
import { listRewrites } from './sql-rewrites.ts';

const getPreset = (id: string): Setup => presetScenarios.find((each) => each.id === id)!.config;
const ACCOUNTS = getPreset('read-skew');
const wrap = (sql: string): string => `BEGIN;\n${sql}\nCOMMIT;`;
const READ = wrap("SELECT balance FROM accounts WHERE name = 'y';");

async function edit(texts: readonly string[], setup = ACCOUNTS): Promise<Exploration> {
  const edited = await parseEditedSql(texts, setup);
  if ('message' in edited) throw new Error(edited.message);
  return edited;
}

/** Describes every interleaving by its waits, aborts, skipped statements and verdict. */
const listBehaviours = (setup: Setup) =>
  analyzeSetup(setup).outcomes.map(({ trace, verdict }) => [
    trace.map((token) => token.replace(/=.*/, '')).join(),
    typeof verdict === 'string',
  ]);

const setups = [...new Map(presetScenarios.map(({ config }) => [config.id, config])).values()]
  .flatMap((setup) => [undefined, ...FIX_IDS].map((fix): Setup => ({ ...setup, fix })))
  .filter((setup) => getSetupError(setup) === null);

test.each(setups)('the SQL of $id with the fix $fix behaves like the preset', async (base) => {
  const levels = SYSTEMS.flatMap(({ id, levels }) =>
    levels.map((level) => ({ system: id, level: level.id })),
  );
  // InnoDB's locking scan of the preset's bookings also locks the room's row, which shares their table.
  const isExact = base.id !== 'booking' || base.fix !== 'for-update';
  for (const settings of THOROUGH && isExact ? levels : [{}]) {
    const setup = { ...base, ...settings };
    // The preset's application rolls back after a duplicate key, whereas typed SQL goes on.
    const goesOn = base.fix === 'constraint' && findSystem(setup.system)!.statementErrors;
    if (getSetupError(setup) || goesOn) continue;
    const database = createInitialState(analyzeSetup(setup).config);
    const edited = await edit(getEditableSql({ setup, database }), setup);
    expect(listBehaviours(edited), JSON.stringify(settings)).toEqual(listBehaviours(setup));
  }
});

test('a literal is written as typed, and a second edit keeps the rows', async () => {
  const sql = (to: number) =>
    wrap(
      `SELECT balance FROM accounts WHERE name = 'x';\nUPDATE accounts SET balance = ${to} WHERE name = 'x';`,
    );
  const first = await edit([sql(80), READ]);
  expect(analyzeSetup(first).outcomes[0]!.left).toBe('accounts: x,80 | y,50');
  const second = await edit([sql(0), READ], first);
  expect(analyzeSetup(second).outcomes[0]!.left).toBe('accounts: x,0 | y,50');
});

test('a write after a search that finds nothing is sent', async () => {
  const texts = [
    "SELECT * FROM accounts WHERE balance > 100; UPDATE accounts SET balance = 0 WHERE name = 'y';",
    "SELECT balance FROM accounts WHERE name = 'y'; UPDATE accounts SET balance = balance + 80 WHERE name = 'x';",
  ];
  const { outcomes } = analyzeSetup(
    await edit(texts.map(wrap), { ...ACCOUNTS, level: 'repeatable-read' }),
  );
  expect(outcomes.find(({ order }) => order === '121212')).toMatchObject({
    left: 'accounts: x,130 | y,0',
    verdict: 'reads',
  });
});

test.each([
  ['UPDATE accounts SET balance = ? WHERE balance > 0;', 'gives this parameter a value'],
  ['UPDATE accounts SET balance = :amount;', 'gives amount a value'],
  ['SELECT balanse FROM accounts;', 'no column balanse'],
  ['SELECT a.name FROM accounts a JOIN accounts b ON a.name = b.name;', 'join'],
  ['SELECT a.name FROM accounts a, accounts b;', 'joins'],
  ['UPDATE accounts SET balance = balance / 3;', 'division'],
  ['UPDATE accounts SET balance = 1.5::int;', 'cast'],
  ["UPDATE accounts SET name = 'z';", 'changing the key'],
  ['UPDATE accounts SET balance = 1 RETURNING name;', 'RETURNING'],
  ["DELETE FROM accounts WHERE name = 'X';", 'one spelling'],
  ["UPDATE accounts SET balance = 'abc';", 'different types'],
  ['DELETE FROM accounts WHERE name IN (SELECT name FROM accounts);', 'a subquery needs'],
  [
    'DELETE FROM accounts WHERE balance < (SELECT max(b.balance) FROM accounts b WHERE b.name <> accounts.name);',
    'another table or query',
  ],
  ['SELECT count(*) FROM accounts LIMIT 1;', 'aggregate together'],
  ['SELECT min(name), min(balance) FROM accounts;', 'name min is taken'],
  ['SELECT balance FROM accounts ORDER BY 1;', 'ORDER BY'],
  ['INSERT INTO accounts (balance) VALUES (1);', 'key name needs a value'],
  ["INSERT INTO accounts (name, balance) VALUES ('a');", 'numbers of columns and values'],
  ["INSERT INTO accounts (name) VALUES ('a') ON CONFLICT (balance) DO NOTHING;", 'unique key'],
  ["INSERT INTO log (text) VALUES ('a') ON CONFLICT DO NOTHING;", 'no key to conflict on'],
  ['SELECT name FROM accounts', 'semicolon is missing'],
  [
    "INSERT INTO accounts (name) VALUES ('a'); SELECT name FROM accounts ORDER BY balance;",
    'meets NULL',
  ],
  ['SAVEPOINT a;', 'SAVEPOINT'],
  ['COMMIT;\nDELETE FROM accounts;', 'one transaction'],
  ['SELECT name FROM accounts;\n-- if found = 0:', 'can have a condition'],
  ['SELECT name FROM accounts;\n-- if there is enough:\nDELETE FROM accounts;', 'not understood'],
  ['SELECT name FROM accounts;\n-- if price > 1:\nDELETE FROM accounts;', 'gives price a value'],
  ['SELECT name FROM accounts;\n-- unless found\nDELETE FROM accounts;', 'one condition'],
])('%j is refused', async (sql, cause) => {
  const message = expect.stringContaining(cause);
  expect(await parseEditedSql([wrap(sql), READ], ACCOUNTS)).toMatchObject({ message });
});

test.each([
  ['DELETE FROM accounts;', 'start with “BEGIN;”'],
  ['BEGIN READ ONLY; DELETE FROM accounts; COMMIT;', 'start with “BEGIN;”'],
  ['BEGIN; DELETE FROM accounts;', 'end the transaction'],
  ['BEGIN IMMEDIATE; DELETE FROM accounts; COMMIT;', 'not simulated for PostgreSQL'],
  ['', 'write a transaction'],
])('the session %j is refused', async (text, cause) => {
  const message = expect.stringContaining(cause);
  expect(await parseEditedSql([READ, text], ACCOUNTS)).toMatchObject({ message, txn: 1 });
});

test('an INSERT that always fails is retried once, and a value is no abort', async () => {
  const insert = wrap("INSERT INTO accounts (name) VALUES ('x');");
  const retried = await edit([insert, READ], { ...ACCOUNTS, again: true });
  expect(analyzeSetup(retried).outcomes[0]!.sent).toEqual([0, 1, 1, 0]);
  const { tally } = analyzeSetup(await edit([wrap("SELECT '~!' FROM accounts;"), READ]));
  expect(tally).toMatchObject({ aborts: 0, waits: 0 });
});

test('a session shows its condition as typed, and a sum of no rows as null', async () => {
  const sql =
    'SELECT sum(balance) AS n FROM accounts WHERE balance > 99;\n-- if n = 0:\nDELETE FROM accounts;';
  const start = createInitialState(analyzeSetup(await edit([wrap(sql), READ])).config);
  const [read, write] = createSessionsView(listSteps(start, [0])[0]!.state)[0]!.statements;
  expect([read!.result, write!.lines[0]]).toEqual(['returns null', '-- if n = 0:']);
});

test.each([
  ['lost-update', 'SELECT … FOR UPDATE'],
  ['lost-update', 'One statement that reads and writes'],
  ['phantom-booking', 'A constraint'],
  ['write-skew', 'SELECT … FOR UPDATE'],
])('edited SQL of %s gets the rewrite %s, which runs as it is printed', async (id, title) => {
  const setup = { ...getPreset(id), level: 'read-committed' };
  const database = createInitialState(analyzeSetup(setup).config);
  const rewrites = await listRewrites(
    await edit(getEditableSql({ setup, database }), setup),
    () => false,
  );
  expect(rewrites.map((each) => each.title)).toContain(title);
  for (const { exploration } of rewrites) {
    const retyped = await edit(exploration.own!.texts, exploration);
    expect(analyzeSetup(retyped).tally!.nearest).toBeNull();
  }
});

test('a rewrite can lock a row of another table', async () => {
  const text = wrap(
    "SELECT count(*) FROM stays WHERE room_id = 4;\n-- if count < 2:\nINSERT INTO stays (room_id, guest) VALUES (4, 'a');",
  );
  const [rewrite] = await listRewrites(await edit([text, text]), () => false);
  expect(rewrite!.exploration.own!.script!.rows).toContainEqual(
    expect.objectContaining({ table: 'rooms', value: { id: 4 } }),
  );
});

/** Recorded when the editor compiled `SET balance = 80` to the value read minus 80. */
const OLD_LINK =
  'v=1&f=2&a=3VXLbtpAFP0VazbZGAmkJIocsWhTt40Umiqh6oKwmJjBjBg_Oh5jLOR_77kDNqZxSlm0UsMCPMO59zx8Pd6wjHkDlwXM2zA5Yx5Lipi59hs7RqwNABP23v90--X6KX707_ybsfPMFY8D4Xx8uB85PAiSPDaZ8_2z_-A7MY-EM3TO1mfAf_v64d3Y30Me_X3x0Lnqd9Xc3I9Gt-NrqKhZf9_lvP8Un0x9-aKobHNPXZYZrg1CqFxm1jGlMGEn2YeBk-2jZisBCiZHyrt8H-Xs8t0iJd-BlikZZ4Y_K0HGN4zAGI66KSqWoqTBsH9MK9TppNhibVkHuNlw1thacZUD1bSmvZ1M5l30KXUZEfugcv-kZ9nRk_Ze6QnBqU5CzSO6sVC9lDGNfyaUCAzquhntGDTgLV_DCw8VJVgshLYydrCUSw1UJkM8VGyISyXmNuEdwMp1a9X2B1q1DBdtVAcbUCoJlsyLc6VcJud3WAkCF1ySi6UQKTQ3PYJE5RGGGU_87qp1d-uoEBqifUVdDaqqKdgTPRMaPeBayQiUVgnS3YcULHgcUoNFUmCZpzNuaPm_BJwJOgI3-0Fq8KFcCTosD9I61NI7pqWJ86icq35Fn4Nok4gyp0xaob3dwH_Bn1Mif2vUyn_qHGynOL984byZhKltVGZG4GRjaZKZUIvsh-oNLqzYlVDY14LPetsig_PCZTzkEo7mXGUCDdBzMhnQwVumpE_nNOh4DzKvD5LqJw';

test('a link runs the statements that it holds, without compiling its text again', async () => {
  const scenario = presetScenarios.find(({ id }) => id === 'read-skew')!;
  const { timeline, branch, frame, notice } = await openLink(
    scenario,
    new URLSearchParams(OLD_LINK),
  );
  const { setup, database }: SimulatorState = getBranch(timeline, branch).frames[frame]!.state;
  expect(notice).toBeNull();
  expect(setup.own!.texts[0]).toContain('SET balance = 80');
  expect(database.rows[0]!.versions.map(({ value }) => value!.balance)).toEqual([50, -30]);
});

test.each([
  ['SELCT balance FROM accounts', 'SELECT'],
  ['udpate accounts SET balance = 1', 'UPDATE'],
  ['COMIT', 'COMMIT'],
  ['MERGE INTO accounts', undefined],
])('the first word of “%s” is a typo of %s', async (sql, meant) => {
  const parsed = await parseEditedSql([wrap(`${sql};`), READ], ACCOUNTS);
  expect(parsed).toMatchObject({ txn: 0, line: 2 });
  expect('message' in parsed && /mean (\w+)/.exec(parsed.message)?.[1]).toBe(meant);
});
