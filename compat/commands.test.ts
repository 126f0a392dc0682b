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
import { keepDistinct, RECORDED_RELEASES, type RecordedRelease, readRecord } from './releases.ts';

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

const listCorrections = (commit: RecordedRelease, line: string) =>
  listChanges(commit, 'commands')
    .flat()
    .filter(({ lines }) => lines.test(line));

const listAgreedPurposes = (commit: RecordedRelease, name: string) =>
  listChanges(commit, 'scripts').flatMap((scripts) => scripts[name] ?? []);

/** Lists the entries of one section of the records that differ in their value or their changes. */
function listEntries<Value>(
  select: (record: RecordedCommands) => Readonly<Record<string, Value>>,
  getChanges?: (commit: RecordedRelease, key: string) => unknown,
) {
  const entries = RECORDED_RELEASES.flatMap((commit) =>
    Object.entries(select(readRecord(commit, 'commands'))).map(
      ([key, value]) => [commit, key, value] as const,
    ),
  );
  return keepDistinct(entries, ([commit, key, value]) => [key, value, getChanges?.(commit, key)]);
}

describe('what worked', () => {
  const invocations = listEntries(({ runs }) => runs, listCorrections);
  const signatures = listEntries(({ commands }) => commands);
  const purposes = listEntries(({ scripts }) => scripts, listAgreedPurposes);

  test.each(invocations)('with %s: lab %s', async (commit, line, before) => {
    const corrected = listCorrections(commit, line);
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

  test.each(signatures)('with %s: flags of lab %s', async (_, command, signature) => {
    const flags = signature.split(' ').filter((word) => word.startsWith('--'));
    const names = flags.map((flag) => flag.replace(/=.*/, ''));
    expect(await listFlags(command)).toEqual(expect.arrayContaining(names));
  });

  test.each(purposes)('with %s: npm run %s', (commit, name, purpose) => {
    const agreed = listAgreedPurposes(commit, name);
    expect([purpose, ...agreed]).toContain(describeScripts(manifest.scripts)[name]);
  });
});
