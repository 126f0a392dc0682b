import { win32 } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { listExports, type RecordedExports, record } from './recorders/exports.ts';
import { listDistinctRecords } from './releases.ts';

const root = fileURLToPath(new URL('..', import.meta.url));
const present = await record(root);
const records = listDistinctRecords<RecordedExports>('6948fc4d', 'exports');

test.each(records)('the package has every export of %s', (_, recorded) => {
  expect(present).toMatchObject(recorded);
});

test('the same exports are found through paths with backslashes, as on Windows', () => {
  expect(listExports((path) => win32.join(root, path))).toEqual(present.entries);
});
