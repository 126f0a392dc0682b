import { gunzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { runToEnd } from '../../../../lab/slices.ts';
import { serializeComparison } from '../../../../lab/testing/comparison.ts';
import { recordedRun } from '../../recorded-run.ts';
import type { Moment } from './moments.ts';
import { replay } from './replay.ts';
import { sharedScripts, sharedTrace, WITHOUT_SCRIPTS } from './testing/scripts.ts';
import { readTrace, type TraceEvent } from './trace.ts';
import { messageLines } from './words.ts';

/** What the page of the proof shows. */
const SHOWN = 40;
const fileOf = (name: string) => `../../compared/${name}.json`;
const bytes = sharedTrace();
const scripts = sharedScripts();
if (!bytes) console.warn(WITHOUT_SCRIPTS);

/** A server after a message, as its next event has it, and as it is here. */
function answerTo({ line, taken, nodes }: Moment, events: readonly TraceEvent[]) {
  const { to } = taken!;
  const own = nodes.find(({ id }) => id === to)!;
  const next = events.find(
    (event) => event.line > line && event.nid === String(to) && /^(Ready|Receive)/.test(event.name),
  )!;
  const text = (role: string, term: number, commit: number, last: number) =>
    `${role} Term:${term} Commit:${commit} Log:${last}`;
  return [
    `line ${line}: ${messageLines(taken!)[0]!.replace(/ Entries:.*/, '')}`,
    text(next.role, next.state.term, next.state.commit, next.log),
    text(own.role, own.term, own.commit, own.base.index + own.terms.length),
  ] as const;
}

test.skipIf(!bytes)('ten real servers, event by event', async () => {
  const { moments, compared, partings } = runToEnd(recordedRun(bytes!));
  const events = [...readTrace(new TextDecoder().decode(gunzipSync(bytes!)))];
  const answers = moments
    .filter(({ taken }) => taken)
    .slice(0, SHOWN)
    .map((moment) => answerTo(moment, events));
  for (const [, theirs, ours] of answers) expect(ours).toBe(theirs);
  const agreed = compared - partings.length;
  await expect(
    serializeComparison({
      referenceSystem: 'etcd’s Raft, ten servers',
      date: '2024-04-05',
      agreed,
      total: compared,
      answers,
    }),
  ).toMatchFileSnapshot(fileOf('trace'));
});

test.skipIf(scripts.length === 0)('its scripts, command by command', async () => {
  const played = scripts.flatMap(([name, text]) =>
    [...replay(text)].map((each) => ({ ...each, name })),
  );
  const answers = played
    .filter(
      ({ name, found }) => name.startsWith('testdata') && found.length > 1 && found.length < 9,
    )
    .slice(0, SHOWN)
    .map(({ name, line, command, words, expected, found }) => {
      const said = expected.filter((text) => !/^\s*(DEBUG|INFO|WARN|ERROR) /.test(text));
      return [
        `${name}, line ${line}: ${[command, ...words].join(' ')}`,
        said.join('\n'),
        found.join('\n'),
      ] as const;
    });
  const agreed = played.filter((each) => each.same).length;
  await expect(
    serializeComparison({
      referenceSystem: 'etcd’s Raft at cdfbeed, its scripts',
      agreed,
      total: played.length,
      answers,
    }),
  ).toMatchFileSnapshot(fileOf('scripts'));
});
