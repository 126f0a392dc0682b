import { gunzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { serializeComparison } from '#core/testing/comparison.ts';
import { replayRecording } from '../../paste/recorded-run.ts';
import { formatMessage } from './format.ts';
import { replay } from './replay.ts';
import type { RunStep } from './run-steps.ts';
import {
  readRecordedScript,
  readRecordedTrace,
  SCRIPT_NAMES,
  TRACE_NAMES,
} from './testing/scripts.ts';
import { readTrace, type TraceEvent } from './trace.ts';

/** Number of comparisons on the proof page. */
const MAX_ANSWERS = 30;
const getSnapshotPath = (name: string) => `../../compared/${name}.json`;
/** Date of the recordings. */
const DATE = '2026-12-26';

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

test('matches the traces of etcd’s servers at every event', async () => {
  const results = TRACE_NAMES.map((name) => runToEnd(replayRecording(readRecordedTrace(name))));
  expect(results.flatMap(({ mismatches }) => mismatches)).toEqual([]);
  const total = results.reduce((sum, { compared }) => sum + compared, 0);
  const events = [...readTrace(new TextDecoder().decode(gunzipSync(readRecordedTrace('trace'))))];
  const answers = results[0]!.steps
    .filter(({ received }) => received)
    .slice(0, MAX_ANSWERS)
    .map((runStep) => compareReceiver(runStep, events));
  for (const [, theirs, ours] of answers) expect(ours).toBe(theirs);
  await expect(
    serializeComparison({
      referenceSystem: 'etcd’s Raft at cdfbeed, four traces',
      date: DATE,
      agreed: total,
      total,
      answers,
    }),
  ).toMatchFileSnapshot(getSnapshotPath('trace'));
});

test('matches etcd’s output at every command of the scripts', async () => {
  const results = SCRIPT_NAMES.flatMap((name) =>
    [...replay(readRecordedScript(name))].map((each) => ({ ...each, name })),
  );
  const answers = results
    .filter(({ env, found }) => env.nodes.length > 0 && found.length > 1 && found.length < 9)
    .slice(0, MAX_ANSWERS)
    .map(({ name, line, command, args, expected, found }) => {
      const expectedOutput = expected.filter((text) => !/^\s*(DEBUG|INFO|WARN|ERROR) /.test(text));
      return [
        `${name}.txt, line ${line}: ${[command, ...args].join(' ')}`,
        expectedOutput.join('\n'),
        found.join('\n'),
      ] as const;
    });
  const agreed = results.filter((each) => each.isMatch).length;
  await expect(
    serializeComparison({
      referenceSystem: 'etcd’s Raft at cdfbeed, sixteen scripts',
      date: DATE,
      agreed,
      total: results.length,
      answers,
    }),
  ).toMatchFileSnapshot(getSnapshotPath('scripts'));
});
