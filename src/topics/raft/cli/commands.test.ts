import { expect, test } from 'vitest';
import type { CommandContext, CommandInput } from '#core/command.ts';
import { commands } from './commands.ts';

const context: CommandContext = {
  readFile: () => Promise.reject(new Error('It reads no files.')),
  listFiles: () => Promise.reject(new Error('It lists no files.')),
  now: () => performance.now(),
};

async function explore(options: CommandInput['options']) {
  const command = commands.find(({ name }) => name === 'explore')!;
  const { output, passed } = await command.run({ arguments: {}, options }, context);
  // biome-ignore lint/suspicious/noExplicitAny: a document is whatever JSON it prints
  return { document: JSON.parse(JSON.stringify(output)) as any, passed };
}

test('explore counts every state', async () => {
  const { document, passed } = await explore({
    log: '2',
    requests: '2',
    terms: '1',
    restarts: true,
  });
  expect(passed).toBe(true);
  expect(document).toMatchObject({ distinct: 2_619, generated: 8_815, depth: 13, violation: null });
});

test('explore fails when it finds a violation', async () => {
  const options = {
    break: 'vote-for-any-log',
    requests: '2',
    tidy: true,
    until: 'doomed',
  } as const;
  const { document, passed } = await explore(options);
  expect(passed).toBe(false);
  expect(document.violation.moves).toHaveLength(9);
  expect(document.violation.moves[1]).toEqual({
    type: 'request-vote',
    server: 'B',
    term: 1,
    from: 'A',
  });
});

test.each<[CommandInput['options'], string]>([
  [{ break: 'everything' }, '--break takes commit-by-counting'],
  [{ break: 'forget-vote' }, 'add --restarts'],
  [{ until: 'tea' }, '--until takes one-leader, doomed, two-truths, stale-read'],
  [{ terms: '9' }, 'from 1 to 6'],
  [{ terms: '6', log: '5', servers: '5', members: 'single' }, 'too long to be packed'],
  [{ break: 'stamp-anew', members: 'joint' }, 'no term is put on an entry anew'],
])('%j is rejected with a message', async (options, message) => {
  await expect(explore(options)).rejects.toMatchObject({
    name: 'BadInput',
    message: expect.stringContaining(message),
  });
});

test('explore stops at --max-states and reports it', async () => {
  const { document } = await explore({ 'max-states': '100' });
  expect(document).toMatchObject({ distinct: 100, complete: false });
  expect(document.stopped).toContain('every state within');
});

const replay = async (text: string, options: CommandInput['options'] = {}) => {
  const stdinContext = { ...context, readFile: async () => new TextEncoder().encode(text) };
  const command = commands.find(({ name }) => name === 'replay')!;
  return command.run({ arguments: { file: '-' }, options }, stdinContext);
};

test('replay passes on a matching script and fails on a mismatch', async () => {
  const script = ['vote cfg=(1,2,3) votes=(y,y,_)', '----', 'VoteWon'].join('\n');
  expect(await replay(script)).toEqual({
    output: { compared: 1, same: 1, first: null },
    passed: true,
  });
  expect(await replay(script.replace('Won', 'Lost'))).toEqual({
    output: {
      compared: 1,
      same: 0,
      first: { line: 1, command: 'vote', expected: ['VoteLost'], found: ['VoteWon'] },
    },
    passed: false,
  });
  await expect(replay('campaign 1')).rejects.toMatchObject({ name: 'BadInput' });
});
