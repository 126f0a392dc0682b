import { expect, test } from 'vitest';
import { findMark, type LogEntry, listCuts } from './write-log.ts';

const write = (offset: number): LogEntry => ({ offset, data: Buffer.alloc(0) });

test('a cut has all writes before a flush and any of the next, until they are flushed', () => {
  const log: LogEntry[] = [
    ...[write(0), { mark: 'begin' }, write(1), { mark: 'a' }, write(2)],
    ...['flush' as const, { mark: 'b' }, write(3)],
  ];
  const cuts = listCuts(log).map(({ writes, first, last }) => [
    writes.map(({ offset }) => offset).join(''),
    findMark(log, first),
    findMark(log, last),
  ]);
  expect(cuts).toEqual([
    ['0', 'begin', 'a'],
    ['01', 'begin', 'a'],
    ['02', 'a', 'a'],
    ['012', 'a', 'b'],
    ['0123', 'b', 'b'],
  ]);
});
