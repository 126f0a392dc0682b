import { observeCommand } from '../../compat/interfaces/site-commands.ts';
import { readSnapshot } from '../../compat/records.ts';
import { expect, browserlessTest as test } from '../support/site.ts';

const outcomes = readSnapshot<Record<string, Record<string, unknown>>>('site-commands');

// One test, so that only one worker loads the commands of all topics.
test('serve and export do what the snapshot says', async () => {
  for (const [line, outcome] of Object.entries(outcomes))
    expect.soft(await observeCommand(line), line).toMatchObject(outcome);
});
