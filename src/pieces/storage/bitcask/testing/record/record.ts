/** Records Basho's Bitcask, from Debian's package `erlang-bitcask`. Run it with Node. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createDraw } from '#core/random.ts';
import { writeRecording } from '#core/testing/recorder.ts';

interface Dump {
  files: {
    id: number;
    hintBytes: number;
    records: { text: string; offset: number; bytes: number }[];
  }[];
  keydir: { key: string; file: number; offset: number; value: number }[];
}

const FIGURE =
  'put a,put b,put c,put d,put a,delete b,put c,put a,restart hints,restart scan,merge'.split(',');

/** Creates random steps. As in the figure, only a key that exists can be deleted. */
function createSteps(seed: number): string[] {
  const draw = createDraw(seed);
  const keys = new Set<string>();
  return Array.from({ length: 30 }, () => {
    const [roll, key] = [draw(12), 'abcd'[draw(4)]!];
    if (roll >= 9) return ['merge', 'restart hints', 'restart scan'][roll - 9]!;
    if (roll >= 6 && keys.delete(key)) return `delete ${key}`;
    keys.add(key);
    return `put ${key}`;
  });
}

function runBitcask(steps: readonly string[]): Dump[] {
  const folder = mkdtempSync(join(tmpdir(), 'bitcask-'));
  const script = fileURLToPath(new URL('run.escript', import.meta.url));
  const input = `${steps.join('\n')}\n`;
  const output = execFileSync('escript', [script, folder], { input, encoding: 'utf8' });
  rmSync(folder, { recursive: true });
  return output
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
}

/** Describes the store after each step, without the tombstones that a put writes before its value. */
function recordHistory(unnumbered: readonly string[]) {
  let puts = 0;
  const steps = unnumbered.map((step) => (step.startsWith('put') ? `${step} ${++puts}` : step));
  const isShown = new Map<string, boolean>();
  return runBitcask(steps).map(({ files, keydir }, i) => {
    const shown = files
      .toSorted((a, b) => a.id - b.id)
      .map(({ id, records }) => ({
        id,
        records: records.filter(({ text, offset }) => {
          const place = `${id} ${offset}`;
          const isExtra = text.endsWith('x') && steps[i]!.startsWith('put');
          if (!isShown.has(place)) isShown.set(place, !isExtra);
          return isShown.get(place);
        }),
      }));
    const entries = keydir.map(({ key, file, offset, value }) => {
      const at = shown.findIndex(({ id }) => id === file);
      const position = shown[at]!.records.findIndex((record) => record.offset === offset);
      return `${key}=${value}@${at}:${position}`;
    });
    const texts = shown.map(({ records }) => records.map(({ text }) => text).join(' '));
    return [steps[i], texts.join(' | '), entries.sort().join(' ')].join('; ');
  });
}

const debianVersion = String(execFileSync('dpkg-query', ['-W', 'erlang-bitcask']))
  .trim()
  .split('\t')[1];
const version = `Bitcask ${debianVersion}`;
const histories = [FIGURE, ...Array.from({ length: 12 }, (_, i) => createSteps(i + 1))];
writeRecording(
  new URL('../recordings/histories.json', import.meta.url),
  version,
  histories.map(recordHistory),
);
writeRecording(
  new URL('../recordings/sizes.json', import.meta.url),
  version,
  runBitcask(['put a 1', 'put b 2', 'delete a', 'restart hints']).at(-1)!.files,
);
