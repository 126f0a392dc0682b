import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { type RecordedExports, record } from './recorders/exports.ts';
import { listReleasesFrom, readRecord } from './releases.ts';

const present = await record(fileURLToPath(new URL('..', import.meta.url)));

test.each(listReleasesFrom('6948fc4d'))('the package has every export of %s', (commit) => {
  expect(present).toMatchObject(readRecord<RecordedExports>(commit, 'exports'));
});
