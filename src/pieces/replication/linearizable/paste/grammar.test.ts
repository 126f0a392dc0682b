import * as v from 'valibot';
import { expect, test } from 'vitest';
import { readAnyText } from '#catalog/grammars.ts';
import { runToEnd } from '#core/slices.ts';
import { expectHeading, getCauseLines } from '#paste/testing/heading.ts';
import { cleanText } from '#paste/text.ts';
import { configSchema } from '../engine.ts';
import { parseHistory } from '../history.ts';
import { searchOrder } from '../search.ts';
import { reading } from './grammar.ts';

const read = (text: string) => runToEnd(reading.read(cleanText(text)));
/** Expands “0 invoke write 1 | 0 ok write 1” to the lines of Jepsen's `history.txt`. */
const toLog = (text: string) =>
  text.replaceAll(/\b(?=invoke|ok|fail|info|read|write|cas|add)/g, ':').replaceAll(' | ', '\n');
const write = (value: string, end = 'ok') => `0 invoke write ${value} | 0 ${end} write ${value}`;
const get = (value: string) => `1 invoke read nil | 1 ok read ${value}`;
const STALE = toLog(`${write('1')} | ${write('2')} | ${get('1')}`);
const toEdn = (log: string) =>
  log.replaceAll(/^(\S+) (\S+) (\S+) (.*)$/gm, '{:process $1, :type $2, :f $3, :value $4}');

test.each([
  ['the short form', '0-9:w1 2-3:r1 5-6:r0', false],
  ['words as values, on several lines', '0-1:wfoo,\n2-3:wbar;\n# then\n4-5:rfoo', false],
  ['a write without an answer that counts', '0-:w1 2-3:r0 4-5:r1', true],
  ['a write without an answer that is seen and unseen', '0-?:w1 2-3:r1 4-5:r0', false],
  ['two swaps from one value', '0-3:c0>1 1-2:c0>2', false],
  ['a comment after operations', '0-9:w1 2-3:r1 # c', true],
  ['a comment that quotes operations', '0-9:w1 2-3:r1 # 5-6:r0, or 1 :ok :read 0', true],
  ['a comment after the initial value', 'initial: 7 # c\n0-1:r7', true],
  ['a comment after the order', 'order by: :time # c\n0-1:r0', true],
  ['operations after a semicolon', '0-9:w1 2-3:r1 ; 5-6:r0 # c', false],
  ['a stated initial value', 'initial: 7\n0-1:r7', true],
  [
    'a log',
    `INFO  jepsen.core - Running\n${STALE.replaceAll(/^/gm, 'INFO  jepsen.util - ')}`,
    false,
  ],
  ['a vector of maps on one line', `[${toEdn(STALE).replaceAll('\n', ' ')}]`, false],
  [
    'tagged maps across lines',
    toEdn(STALE).replaceAll('{', '#jepsen.history.Op{:error {:at "}"},').replaceAll(', ', '\n '),
    false,
  ],
  [
    'a timeout that takes effect late',
    toLog(`0 invoke write 1 | 0 info write :timed-out | ${get('nil')} | ${get('1')}`),
    true,
  ],
  [
    'a failed write that is read',
    toLog(`${write('1')} | ${write('2', 'fail')} | ${get('2')}`),
    false,
  ],
  ['a nemesis', toLog(`:nemesis info :start nil | ${write('1')} | ${get('1')}`), true],
  [
    'independent keys',
    toLog(`${write('[1 5]')} | ${write('[2 6]')} | 1 invoke cas [1 [5 7]] | 1 ok cas [1 [5 7]]`),
    true,
  ],
  [
    'a stale read on one key',
    toLog(`${write('[1 5]')} | ${write('[2 6]')} | 1 invoke read [2 nil] | 1 ok read [2 nil]`),
    false,
  ],
  ['an excerpt that begins within a call', toLog(`${write('1')} | 2 ok read nil`), true],
] as const)('judges %s', async (_, text, linearizable) => {
  const { kind, answer } = (await readAnyText(text)).analysis!;
  expect([kind, answer.facts.linearizable]).toEqual(['linearizable', linearizable]);
  expectHeading(answer);
  if (answer.visualization) expect(v.is(configSchema, answer.visualization.config)).toBe(true);
});

test.each([
  ['a mistyped call', '0-1:w1\n2-3;w2\n4-5:r2', 'line 2'],
  ['a mistyped call before a comment', '0-1:w1\n2-3:x2 # c', 'line 2'],
  ['a call that ends before it begins', '3-1:w1', 'line 1'],
  ['prose', '0-1:w1\nthen Ben wrote two\n4-5:r2', 'line 2'],
  ['an operation on a set', `${STALE}\n${toLog('3 invoke add 1')}`, 'line 7'],
  ['a map that is cut off', toEdn(STALE).slice(0, -1), 'line 6'],
  ['a missing completion', toLog(`0 invoke write 1 | ${write('2')}`), 'line 2'],
  ['completions alone', toLog('0 ok write 1 | 0 ok write 2'), 'line 2'],
  ['a completion of another value', toLog('0 invoke write 1 | 0 ok write 2'), 'line 2'],
  ['a log line that is cut off', toLog('0 invoke read nil | 0 ok read'), 'line 2'],
  ['two notations', `0-1:w1\n${STALE}`, 'One notation'],
  ['an excerpt without its first write', toLog(get('3')), 'The value before the first line'],
  ['no success', toLog(write('1', 'fail')), 'nothing to check'],
])('gives no verdict on %s', (_, text, missing) => {
  expect(read(text)).toMatchObject({
    summary: null,
    visualization: null,
    missing: [expect.stringContaining(missing)],
  });
});

test('marks the lines of the conflict, and names equal times', () => {
  const text = '0-9:w1\n1-2:r0\n3-4:r1\n5-6:r0';
  expect(getCauseLines(read(text), text)).toEqual(['3-4:r1', '5-6:r0']);
  expect(read('0-1:w1 1-2:r0').missing[0]).toContain('at 1 were assumed to overlap');
});

test('refuses too many calls, and stops a search at its budget', () => {
  expect(() => read('0-1:w1\n'.repeat(5001))).toThrow('5,001 operations, and 5,000');
  const history = parseHistory('0-9:w1 0-9:w2 0-9:w3 0-9:w4 10-11:r5');
  expect(runToEnd(searchOrder(history, { remaining: 20 })).outcome).toBe('cut-off');
});

test('names a write that is recorded as failed and was read', () => {
  const text = toLog(`${write('12')} | ${write('40', 'fail')} :timeout | ${get('40')}`);
  const answer = read(text);
  expectHeading(answer);
  expect(answer.facts).toMatchObject({ linearizable: false, failedWriteLine: 4 });
  expect(answer.summary).toMatch(/line 4.*:info/);
  expect(getCauseLines(answer, text)).toContain(text.split('\n')[3]);
  expect(read(text.replace(':fail', ':info')).facts.linearizable).toBe(true);
});

test('does not blame a failed write that explains nothing', () => {
  const stale = `${write('1')} | ${write('2')} | ${get('1')} | ${write('1', 'fail')}`;
  expect(read(toLog(stale)).facts).toEqual({ calls: 3, linearizable: false });
});

/** Lists a write, a read of it and a second write by process, with the fields of each position. */
function sortByProcess(getFields: (position: number) => string): string {
  const maps = toEdn(toLog(`${write('1')} | ${get('1')} | ${write('2')}`)).split('\n');
  return [0, 1, 4, 5, 2, 3].map((i) => maps[i]!.replace('{', `{${getFields(i)} `)).join('\n');
}

test.each<[name: string, getFields: (position: number) => string, linearizable: boolean | null]>([
  [':index and :time', (i) => `:index ${i} :time ${100 * i}`, true],
  [':index', (i) => `:index ${i}`, true],
  [':time', (i) => `:time ${100 * i}`, true],
  ['nothing', () => '', false],
  ['an :index that some lack', (i) => (i > 0 ? `:index ${i}` : ''), null],
  ['an :index that repeats', (i) => `:index ${i % 4}`, null],
  ['fields that disagree', (i) => `:index ${[0, 1, 4, 5, 2, 3][i]} :time ${i}`, null],
])('orders operations by %s', (_, getFields, linearizable) => {
  expect(read(sortByProcess(getFields)).facts.linearizable).toBe(linearizable);
});

test('lets the reader choose between :index and :time', () => {
  const text = sortByProcess((i) => `:index ${[0, 1, 4, 5, 2, 3][i]} :time ${i}`);
  const { key, values } = read(text).choices![0]!;
  const results = values.map((value) => read(`${text}\n${key}: ${value}`).facts.linearizable);
  expect([values, results]).toEqual([
    [':index', ':time'],
    [false, true],
  ]);
});

test.each([
  `{:valid? false,
 :final-paths
 ([{:op {:process 2, :type :ok, :f :write, :value 5, :index 610},
    :model {:value 5}}
   {:op {:process 7, :type :ok, :f :read, :value 2, :index 614},
    :model {:msg "can't read 2 from register 5"}}]),
 :analyzer :linear}`,
  '{:linear {:valid? true, :configs ({:last-op {:process 0, :type :ok, :f :read, :value nil}})}}',
  '{:valid? :unknown, :cause :out-of-memory}',
])('a checker’s result gets a request for the history: %#', async (text) => {
  const { kind, answer } = (await readAnyText(text)).analysis!;
  expect([kind, answer.summary]).toEqual(['linearizable', null]);
  expect(answer.missing[0]).toMatch(/history\.edn.*Knossos/);
});
