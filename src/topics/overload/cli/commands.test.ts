import { expect, test } from 'vitest';
import { commands } from './commands.ts';

function run(content: unknown) {
  const text = typeof content === 'string' ? content : JSON.stringify(content);
  const context = {
    readFile: async () => new TextEncoder().encode(text),
    listFiles: async () => [],
    now: () => 0,
  };
  return commands
    .find(({ name }) => name === 'run')!
    .run({ arguments: { file: 'case.json' }, options: {} }, context);
}

const config = { workers: 1, timeout: 100, retries: 1, pause: { at: 0, for: 120 } };

test('a retry waits behind its own abandoned try', async () => {
  // The first try expires at 105 and runs from 120 to 150; the second then runs until 180.
  const text = `\uFEFF${JSON.stringify({ config, requests: [{ at: 5, work: [30, 30] }] })}\r\n`;
  expect((await run(text)).output).toEqual({ answered: [180], tries: [2] });
});

test.each([
  ['{', 'is not JSON'],
  [{ cases: [] }, 'config'],
  [{ config: { ...config, workers: 0 }, requests: [] }, 'config.workers'],
  [{ config: { ...config, retry: 1 }, requests: [] }, 'config.retry'],
  [{ config, requests: [{ at: 5, work: [30] }] }, 'is sent 2 times'],
  [{ config, requests: [9, 5].map((at) => ({ at, work: [1, 1] })) }, 'arrives before'],
  [{ config, requests: [{ at: 5, work: [1, 1], server: [1] }] }, 'names a server'],
])('a wrong case is refused by its cause', async (content, cause) => {
  await expect(run(content)).rejects.toThrow(cause);
});
