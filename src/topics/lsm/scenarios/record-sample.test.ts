import { readdir, readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { openStore } from '../cli/replay-command.ts';
import { recordWindow } from '../engine/real/record-window.ts';
import { startReplay } from '../engine/real/replay.ts';

test('the recorded replay is what replaying the sample gives', async () => {
  const folder = 'public/samples/leveldb';
  const names = (await readdir(folder)).filter((n) => /^(CURRENT|MANIFEST-\d+|LOG)$/.test(n));
  const files = await Promise.all(
    names.map(async (name) => ({ name, bytes: await readFile(`${folder}/${name}`) })),
  );
  const { config, manifest } = openStore(files);
  const { file, count } = manifest!;
  const text = `${JSON.stringify(recordWindow(file, startReplay(config), count, count))}\n`;
  await expect(text).toMatchFileSnapshot('../compared/sample-replay.json');
});
