import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { getPackageVersion, runC } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';

const locate = (path: string) => new URL(path, import.meta.url);
const settings = ['4', '8', '16'].flatMap((every) => [
  [every, 'burst'],
  [every, 'young'],
]);

const slabs = runC(locate('slabs.c'), ['-ljemalloc'], settings);
writeRecording(locate('../recordings/jemalloc.json'), getPackageVersion('libjemalloc-dev'), slabs);

// The nursery is large, so that only the script starts collections.
const flags = ['--expose-gc', '--min-semi-space-size=16', '--single-threaded-gc'];
const command = [...flags, fileURLToPath(locate('make-garbage.ts'))];
const generations = settings.map((args) =>
  JSON.parse(execFileSync(process.execPath, [...command, ...args], { encoding: 'utf8' })),
);
writeRecording(locate('../recordings/v8.json'), `Node.js ${process.versions.node}`, generations);
