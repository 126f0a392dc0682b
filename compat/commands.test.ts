import { expect, test } from 'vitest';
import { type CommandsSnapshot, invoke, listFlags } from './interfaces/commands.ts';
import { readSnapshot } from './records.ts';

const { flags, outcomes } = readSnapshot<CommandsSnapshot>('commands');

test('every command has its flags', async () => {
  const present = await listFlags();
  for (const [command, names] of Object.entries(flags))
    expect.soft(present[command], command).toEqual(expect.arrayContaining([...names]));
});

test.each(Object.entries(outcomes))('lab %s has its status and output', async (line, outcome) => {
  expect(await invoke(line)).toMatchObject(outcome);
});
