import { expect, test } from 'vitest';
import { cleanText } from './text.ts';

const cleanLines = (text: string) => cleanText(text).lines.map((line) => line.text);

test('a byte order mark and CRLF are taken away', () => {
  expect(cleanLines('\ufeffStalling writes\r\nrate 16384')).toEqual([
    'Stalling writes',
    'rate 16384',
  ]);
});

test('what mails, chats and editors add is taken away, and named', () => {
  const pasted = '> ```\n> | a\u00a0|\u200b “b” | — |\n>\n> ```';
  const { lines, removedArtefacts } = cleanText(pasted);
  expect(lines).toEqual([
    { number: 2, text: '| a | "b" | - |' },
    { number: 3, text: '' },
  ]);
  expect(removedArtefacts).toEqual([
    'invisible characters',
    'special spaces',
    'typographic quotes',
    'typographic dashes',
    'Markdown fences',
    'quotation markers',
  ]);
});

test('a mark at the start of some lines only is no quotation', () => {
  expect(cleanLines('> cat x\nx')).toEqual(['> cat x', 'x']);
});

test('a container’s log is unwrapped line by line', () => {
  const log = '{"log":"a \\"b\\"\\n","stream":"stderr","time":"2026-12-24T06:57:20Z"}';
  expect(cleanLines(`${log}\n{"log":"cut`)).toEqual(['a "b"', '{"log":"cut']);
});

test.each([
  ['container log prefixes', (line: string) => `2026-06-03T09:41:27.11Z stdout F ${line}`],
  ['container names', (line: string) => `etcd-1  | ${line}`],
  ['container names', (line: string) => `[pod/etcd-0/etcd] ${line}`],
  ['line numbers', (line: string, i: number) => `${i + 9}\t${line}`],
  ['line numbers', (line: string, i: number) => `${3 * i}:${line}`],
  ['line numbers', (line: string, i: number) => `     ${i + 9}  ${line}`],
])('%s in front of every line are taken away', (name, write) => {
  const log = ['| a | 1 |', '| b | 2 |', '| c | 3 |', '| d | 4 |'];
  const { lines, removedArtefacts } = cleanText(log.map(write).join('\n'));
  expect(lines.map(({ text }) => text)).toEqual(log);
  expect(removedArtefacts).toEqual([name]);
});

test('a command above a log has no prefix', () => {
  const log = Array.from({ length: 5 }, (_, i) => `etcd-1  | line ${i}`);
  expect(cleanLines(['$ docker compose logs', ...log].join('\n'))[5]).toBe('line 4');
});

test('a table whose rows begin with a number or a name keeps them', () => {
  for (const table of [
    '0\t8\n1\t20\n1\t3',
    '  0    8   20\n  1   12   40\n  2   90  300',
    'infra1 | true\ninfra2 | false',
    '09:41:27 a\n09:41:28 b',
  ]) {
    expect(cleanLines(table)).toEqual(table.split('\n'));
  }
});

test('a long text has the lines of its parts, each once', () => {
  const sourceLines = Array.from({ length: 60_000 }, (_, i) => `line ${i}`);
  const { lines } = cleanText(`${sourceLines.join('\n')}\n`);
  expect(lines.length).toBe(60_001);
  expect(lines.slice(0, -1).map(({ text }) => text)).toEqual(sourceLines);
  expect(lines.every(({ number }, i) => number === i + 1)).toBe(true);
});

test('bold marks around a number are removed, and a power stays', () => {
  const { lines } = cleanText('timeout **41**\nx = 2**3**2');
  expect(lines.map(({ text }) => text)).toEqual(['timeout 41', 'x = 2**3**2']);
});
