import { win32 } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from './built-site.ts';
import { type ExportsSnapshot, listExports, observe } from './interfaces/exports.ts';
import { readSnapshot } from './records.ts';

const present = await observe();

test('the package has every export of the snapshot', () => {
  expect(present).toMatchObject(readSnapshot<ExportsSnapshot>('exports'));
});

test('the same exports are found through paths with backslashes, as on Windows', () => {
  expect(listExports((path) => win32.join(ROOT, path))).toEqual(present.entries);
});
