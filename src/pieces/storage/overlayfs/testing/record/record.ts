/** Records overlay mounts. Run it under `unshare -Urm`, and pass an empty directory. */

import assert from 'node:assert';
import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
} from 'node:fs';
import { release } from 'node:os';
import { writeRecording } from '#core/testing/recorder.ts';
import { type Entry, FILES, MB } from '../../model.ts';

const folder = process.argv[2];
assert(folder, 'Pass an empty directory.');
execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', folder]);

/** Mounts a new writable layer on top of the given ones, and returns its directory. */
function mount(layers: readonly string[]): string {
  const root = mkdtempSync(`${folder}/layer-`);
  for (const name of ['base', 'upper', 'work', 'merged']) mkdirSync(`${root}/${name}`);
  const lower = [...layers.toReversed().map((each) => `${each}/upper`), `${root}/base`].join(':');
  execFileSync('mount', [
    '-t',
    'overlay',
    'overlay',
    '-o',
    `userxattr,lowerdir=${lower},upperdir=${root}/upper,workdir=${root}/work`,
    `${root}/merged`,
  ]);
  return root;
}

const listEntries = (root: string): Entry[] =>
  FILES.map((name) => {
    const stats = statSync(`${root}/upper/${name}`, { throwIfNoEntry: false });
    return stats?.isCharacterDevice() ? 'whiteout' : (stats?.size ?? null);
  });
const getPath = (root: string, file: number): string => `${root}/merged/${FILES[file]}`;
const read = (path: string): number | null => (existsSync(path) ? readFileSync(path).length : null);

function record(id: string, commands: readonly string[]): object {
  const image: string[] = [];
  for (const command of commands) {
    const root = mount(image);
    execFileSync('sh', ['-c', command], { cwd: `${root}/merged` });
    execFileSync('umount', [`${root}/merged`]);
    image.push(root);
  }
  const first = mount(image);
  const reads = [read(getPath(first, 0)), read(getPath(first, 1))];
  appendFileSync(getPath(first, 0), 'x');
  reads.push(read(getPath(first, 0)));
  const second = mount(image);
  reads.push(read(getPath(second, 0)));
  rmSync(getPath(second, 0));
  return { id, reads, image: image.map(listEntries), containers: [first, second].map(listEntries) };
}

const COPY = `head -c ${30 * MB} /dev/zero > data.db`;
const DOWNLOAD = `head -c ${100 * MB} /dev/zero > src.tar`;
writeRecording(
  new URL('../recordings/linux.json', import.meta.url),
  `Linux ${release().split('-')[0]}`,
  [
    record('overlayfs', [COPY, DOWNLOAD, 'rm src.tar']),
    record('overlayfs-same-layer', [COPY, `${DOWNLOAD} && rm src.tar`]),
  ],
);
