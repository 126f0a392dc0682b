import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const SOURCE = join(import.meta.dirname, '../../src');

/** Folders whose recordings no recorder writes, each with the reason. */
const WITHOUT_RECORDER: Readonly<Record<string, string>> = {
  'pieces/concurrency/delta-debugging': 'picire is not a package of npm, Debian or conda-forge.',
  'pieces/consensus/gossip': 'The values are calculated, and the tests calculate them again.',
  'pieces/queries/fsst': 'The FSST library has to be built from source.',
  'pieces/replication/clocks': 'GoVector has to be built from source.',
  'pieces/replication/linearizable': 'Porcupine has to be built from source.',
  'pieces/sync/escrow': 'AntidoteDB has to be built from source.',
};

const owners = globSync('**/testing/recordings', { cwd: SOURCE })
  .map((path) => path.split(/[\\/]/).slice(0, -2).join('/'))
  .sort();

/** Whether a program in the `testing/record/` of a folder, or of its topic, refers to recordings. */
function hasRecorder(owner: string): boolean {
  const topic = /^topics\/[^/]+/.exec(owner) ?? [];
  const patterns = [owner, ...topic].map((folder) => `${folder}/testing/record/*.ts`);
  return globSync(patterns, { cwd: SOURCE }).some((path) =>
    readFileSync(join(SOURCE, path), 'utf8').includes('/recordings'),
  );
}

test('every folder of recordings has a README, and a recorder unless it is a listed exception', () => {
  const lacksReadme = (owner: string) =>
    !existsSync(join(SOURCE, owner, 'testing/recordings/README.md'));
  expect(owners.filter(lacksReadme), 'folders without a README').toEqual([]);
  expect(
    owners.filter((owner) => !hasRecorder(owner)),
    'add the recorder, or remove the exception that is no longer needed',
  ).toEqual(Object.keys(WITHOUT_RECORDER).sort());
});
