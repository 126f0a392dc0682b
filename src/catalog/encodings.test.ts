import { expect, test } from 'vitest';
import { decodeLog } from '#core/decode-text.ts';
import { readAnyText } from './grammars.ts';

const readLatin1 = (text: string) => readAnyText(decodeLog(Buffer.from(text, 'latin1')));

test.each([
  'members: A, B, C\nP1: prepare(1)\nA, B: promise(1)\nP1: accept(1, "Zoë")',
  "BEGIN;\nSELECT n FROM t WHERE name = 'a';\nUPDATE t SET n = 1 WHERE id = 1;\nDELETE FROM t WHERE name = 'Zoë';\nCOMMIT;",
])('a program or run in a code page is refused (%#)', async (text) => {
  await expect(readLatin1(text)).rejects.toThrow(/line 4.*UTF-8/);
  expect((await readAnyText(text)).analysis).not.toBeNull();
});

test.each([
  '2026/12/24-06:57:36.667169 7f1160bfd6c0 Too many L0 files; waiting...\nkey \xff\xe9',
  "ERROR:  deadlock detected\nSTATEMENT:  UPDATE t SET n = 1 WHERE name = 'Zoë';",
])('a log with undecodable bytes gets its verdict (%#)', async (text) => {
  expect((await readLatin1(text)).analysis?.answer.verdict).toBeDefined();
});

test('the option lines of a RocksDB LOG are recognized with their time stamps', async () => {
  const line = '2026/05/11-09:02:41.100230 7f20aa1fe640   Options.disable_auto_compactions: 1';
  expect((await readAnyText(line)).analysis?.kind).toBe('lsm');
});
