import { expect, test } from 'vitest';
import { formatTable, parseList, parseTable } from './plain-text.ts';

test('a list has an entry for each line with text, without a pasted bullet', () => {
  expect(parseList('• One\r\n\r\n - Two \v-3 is negative\n')).toEqual([
    'One',
    'Two',
    '-3 is negative',
  ]);
});

test.each([
  ['bars', 'NAT|Easy\nHard | No'],
  ['a spreadsheet', 'NAT\tEasy\r\nHard\tNo\r\n'],
  ['Markdown', '| NAT | Easy |\n| --- | :---: |\n| Hard | No |'],
])('a table is read from %s', (_, text) => {
  expect(parseTable(text)).toEqual([
    ['NAT', 'Easy'],
    ['Hard', 'No'],
  ]);
});

test('empty cells and bars within cells survive editing, and short rows are filled', () => {
  const table = [
    ['', '|Q1| + |Q2|', 'c'],
    ['x', '', ''],
  ];
  expect(parseTable(formatTable(table))).toEqual(table);
  expect(parseTable('a | b\nc')?.[1]).toEqual(['c', '']);
  expect(parseTable(' \n')).toBeUndefined();
});
