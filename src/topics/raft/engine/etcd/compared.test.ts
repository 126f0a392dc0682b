import { gunzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { serializeComparison } from '#core/testing/comparison.ts';
import { replayRecording } from '../../paste/recorded-run.ts';
import { formatMessage } from './format.ts';
import { replay } from './replay.ts';
import type { RunStep } from './run-steps.ts';
import { MISSING_DATA_WARNING, readSharedScripts, readSharedTrace } from './testing/scripts.ts';
import { readTrace, type TraceEvent } from './trace.ts';

/** Number of comparisons on the proof page. */
const MAX_ANSWERS = 40;
const getSnapshotPath = (name: string) => `../../compared/${name}.json`;
const bytes = readSharedTrace();
const scripts = readSharedScripts();
if (!bytes) console.warn(MISSING_DATA_WARNING);

/** Returns a message, and its receiver’s state afterwards in the trace and in this engine. */
function compareReceiver({ line, received, nodes }: RunStep, events: readonly TraceEvent[]) {
  const { to } = received!;
  const own = nodes.find(({ id }) => id === to)!;
  const next = events.find(
    (event) => event.line > line && event.nid === String(to) && /^(Ready|Receive)/.test(event.name),
  )!;
  const text = (role: string, term: number, commit: number, last: number) =>
    `${role} Term:${term} Commit:${commit} Log:${last}`;
  return [
    `line ${line}: ${formatMessage(received!)[0]!.replace(/ Entries:.*/, '')}`,
    text(next.role, next.state.term, next.state.commit, next.log),
    text(own.role, own.term, own.commit, own.base.index + own.terms.length),
  ] as const;
}

test.skipIf(!bytes)('matches the trace of ten etcd servers at every event', async () => {
  const { steps, compared, mismatches } = runToEnd(replayRecording(bytes!));
  const events = [...readTrace(new TextDecoder().decode(gunzipSync(bytes!)))];
  const answers = steps
    .filter(({ received }) => received)
    .slice(0, MAX_ANSWERS)
    .map((runStep) => compareReceiver(runStep, events));
  for (const [, theirs, ours] of answers) expect(ours).toBe(theirs);
  const agreed = compared - mismatches.length;
  await expect(
    serializeComparison({
      referenceSystem: 'etcd’s Raft, ten servers',
      date: '2024-04-05',
      agreed,
      total: compared,
      answers,
    }),
  ).toMatchFileSnapshot(getSnapshotPath('trace'));
});

test.skipIf(scripts.length === 0)('matches etcd’s scripts at every command', async () => {
  const results = scripts.flatMap(([name, text]) =>
    [...replay(text)].map((each) => ({ ...each, name })),
  );
  const answers = results
    .filter(
      ({ name, found }) => name.startsWith('testdata') && found.length > 1 && found.length < 9,
    )
    .slice(0, MAX_ANSWERS)
    .map(({ name, line, command, args, expected, found }) => {
      const expectedOutput = expected.filter((text) => !/^\s*(DEBUG|INFO|WARN|ERROR) /.test(text));
      return [
        `${name}, line ${line}: ${[command, ...args].join(' ')}`,
        expectedOutput.join('\n'),
        found.join('\n'),
      ] as const;
    });
  const agreed = results.filter((each) => each.isMatch).length;
  await expect(
    serializeComparison({
      referenceSystem: 'etcd’s Raft at cdfbeed, its scripts',
      agreed,
      total: results.length,
      answers,
    }),
  ).toMatchFileSnapshot(getSnapshotPath('scripts'));
});
