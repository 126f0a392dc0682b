import { observeCommand } from '../../compat/recorders/site-commands.ts';
import { listDistinctEntries } from '../../compat/releases.ts';
import { expect, browserlessTest as test } from '../support/site.ts';

const outcomes = listDistinctEntries<Record<string, unknown>>('2b10bb44', 'site-commands');

// One test, so that only one worker loads the commands of all topics.
test('serve and export do what they did in each release', async () => {
  for (const [commit, line, outcome] of outcomes)
    expect
      .soft(await observeCommand(process.cwd(), line), `${commit}: ${line}`)
      .toMatchObject(outcome);
});
