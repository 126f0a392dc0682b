import { describe, expect, test } from 'vitest';
import { topics } from '#catalog/topics.ts';
import manifest from '../package.json' with { type: 'json' };
import { runCaptured } from '../src/cli/testing/run-captured.ts';
import { listChanges } from './changes.ts';
import { collectFieldTypes, collectResults, isCompared } from './document.ts';
import { parseSignature } from './help.ts';
import { splitArguments } from './invocations.ts';
import { describeScripts } from './npm-scripts.ts';
import type { RecordedCommands, RecordedInvocation } from './recorders/commands.ts';
import { RECORDED_RELEASES, readRecord } from './releases.ts';

async function invoke(line: string): Promise<RecordedInvocation> {
  const { status, stdout } = await runCaptured(splitArguments(line));
  const document = /^[[{]/.test(stdout) ? JSON.parse(stdout) : {};
  return { status, fields: collectFieldTypes(document), results: collectResults(document) };
}

const invoked = new Map<string, Promise<RecordedInvocation>>();
/** Memoises `invoke`, since the releases share most command lines. */
function invokeOnce(line: string): Promise<RecordedInvocation> {
  const result = invoked.get(line) ?? invoke(line);
  invoked.set(line, result);
  return result;
}

/** Lists the flags that a command accepts today, legacy ones included. */
async function listFlags(command: string): Promise<readonly (string | undefined)[]> {
  const [id, name] = command.split(' ');
  if (name === undefined) {
    const { stdout } = await runCaptured([command, '--help']);
    return parseSignature(command, stdout)?.match(/--[\w-]+/g) ?? [];
  }
  const commands = await topics.find((topic) => topic.id === id)?.commands?.();
  const options = commands?.find((each) => each.name === name)?.options ?? [];
  return options.flatMap(({ flag, legacyFlag }) => [flag, legacyFlag]);
}

describe.each(RECORDED_RELEASES)('what worked with %s', (commit) => {
  const recorded = readRecord<RecordedCommands>(commit, 'commands');

  test.each(Object.entries(recorded.runs))('lab %s', async (line, before) => {
    const corrected = listChanges(commit, 'commands')
      .flat()
      .filter(({ lines }) => lines.test(line));
    const excepted = corrected.flatMap(({ fields = [] }) => fields);
    const results = Object.entries(before.results ?? {}).filter(
      ([field]) => isCompared(field) && !excepted.includes(field),
    );
    const now = await invokeOnce(line);
    expect(now.status).toBe(
      corrected.findLast((each) => 'status' in each)?.status ?? before.status,
    );
    expect(now.fields).toMatchObject(before.fields ?? {});
    expect(now.results).toMatchObject(Object.fromEntries(results));
  });

  test.each(Object.entries(recorded.commands))('flags of lab %s', async (command, signature) => {
    const flags = signature.split(' ').filter((word) => word.startsWith('--'));
    const names = flags.map((flag) => flag.replace(/=.*/, ''));
    expect(await listFlags(command)).toEqual(expect.arrayContaining(names));
  });

  test.each(Object.entries(recorded.scripts))('npm run %s', (name, purpose) => {
    const agreed = listChanges(commit, 'scripts').flatMap((scripts) => scripts[name] ?? []);
    expect([purpose, ...agreed]).toContain(describeScripts(manifest.scripts)[name]);
  });
});
