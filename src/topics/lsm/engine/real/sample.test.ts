import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { serializeComparison } from '#core/testing/comparison.ts';
import { type NamedFile, openStore, replayDirectory } from '../../cli/replay-command.ts';
import { replayStates } from './replay.ts';

const FOLDER = join(import.meta.dirname, '../../../../../public/samples/leveldb');

async function sample(): Promise<NamedFile[]> {
  const names = (await readdir(FOLDER)).filter((name) => name !== 'replay.json');
  return Promise.all(
    names.map(async (name) => ({
      name,
      bytes: new Uint8Array(await readFile(join(FOLDER, name))),
    })),
  );
}

test('the sample on the site replays in full agreement', async () => {
  const replay = replayDirectory(await sample());
  expect(replay.disagree).toEqual([]);
  expect(replay.misplaced).toEqual([]);
  expect(replay.problems).toBeUndefined();
  expect(replay.agree).toBe(replay.compactions + replay.moves);
  expect(replay.compactions).toBeGreaterThan(50);
});

test('LevelDB’s choices and ours are kept side by side', async () => {
  const files = await sample();
  const merges = [...replayStates(openStore(files).config)].filter(({ taken }) => taken !== null);
  const numbers = (levels: readonly (readonly number[])[]) =>
    levels.map((level) => level.toSorted((a, b) => a - b).join(' ') || 'none').join(' · ');
  const answers = merges.map(({ index, taken, decision }) => {
    const chosen = decision?.inputs.map((level) => level.map(({ number }) => number)) ?? [];
    return [
      `Edit ${index}: level ${taken!.level} into ${taken!.level + 1}`,
      numbers(taken!.files),
      numbers(chosen),
    ] as const;
  });
  const log = new TextDecoder().decode(files.find(({ name }) => name === 'LOG')!.bytes);
  const agreed = answers.filter(([, theirs, ours]) => theirs === ours).length;
  expect(agreed).toBe(answers.length);
  await expect(
    serializeComparison({
      referenceSystem: 'LevelDB 1.20',
      date: log.slice(0, 10).replaceAll('/', '-'),
      agreed,
      total: answers.length,
      answers,
    }),
  ).toMatchFileSnapshot('../../compared/leveldb.json');
});

test('the sample shows each thing that the article points at', async () => {
  const states = [...replayStates(openStore(await sample()).config)];
  expect(new Set(states.map(({ placement }) => placement?.level))).toContain(2);
  expect(states.some(({ kind }) => kind === 'move')).toBe(true);
  expect(states.some(({ decision }) => decision?.expansion === 'taken')).toBe(true);
  expect(states.some(({ decision }) => decision?.wrapped)).toBe(true);
  expect(states.some(({ taken }) => taken?.level === 1)).toBe(true);
});

test('the sample is small and has no paths or thread IDs', async () => {
  const files = await sample();
  expect(files.reduce((sum, { bytes }) => sum + bytes.length, 0)).toBeLessThan(200_000);
  const log = new TextDecoder().decode(files.find(({ name }) => name === 'LOG')!.bytes);
  for (const line of log.split('\n').filter((each) => each !== ''))
    expect(line).toMatch(/^\d{4}\/\d\d\/\d\d-[\d:.]+ 1 [^/]*$/);
});
