import { describe, expect, test } from 'vitest';
import { topics } from '#catalog/topics.ts';
import { FILE_LIMITS } from '#core/link.ts';
import { unpackText } from '#core/packed-text.ts';
import { openRunFile, parseRunFile } from '#core/run-file.ts';
import { getCpuTimeMs } from '#core/testing/cpu-time.ts';
import { getBranch } from '#core/timeline.ts';
import { getScenario } from '#core/topic.ts';
import { runCaptured } from '../src/cli/testing/run-captured.ts';
import { listChanges } from './changes.ts';
import { projectFrame, selectFacts } from './facts/index.ts';
import type { Facts } from './facts/projection.ts';
import type { SavedRun } from './recorders/saved-runs.ts';
import { listEntries } from './records.ts';

/** Runs `lab open` on a file with this content. */
async function open(content: string) {
  const readFile = async () => new TextEncoder().encode(content);
  const { status, stdout, stderr } = await runCaptured(['open', 'run.json'], { readFile });
  return { status, document: stdout && JSON.parse(stdout), error: stderr };
}

const entries = listEntries<SavedRun>('saved-runs');

/** Projects the frame at which a file opens. */
async function projectFile(topicId: string, content: string): Promise<Facts> {
  const file = parseRunFile(content);
  const scenario = getScenario(topics.find(({ id }) => id === topicId)!, file.scenario);
  const { timeline, branch, frame } = await openRunFile(scenario, file);
  return projectFrame(topicId, scenario, getBranch(timeline, branch).frames[frame]!);
}

/**
 * Frames of a run before a reader last changed its configuration. The run begins with that today,
 * and its frames are numbered from there.
 */
const FRAME_OFFSETS: Readonly<Record<string, number>> = {
  'd334b5a hard-and-hard': 53,
  'c00b88f hard-and-hard': 104,
};

/**
 * Facts for an entry with only a caption. 6948fc4d saved the same runs, apart from those in
 * `FRAME_OFFSETS`, which end on a direct path.
 */
function findLaterFacts({ scenario, frame }: SavedRun['file']): object {
  const sameRun = entries.find(
    ([commit, key, { file }]) => commit === '6948fc4d' && key === scenario && file.frame === frame,
  );
  const directPath = { relayed: false };
  return sameRun?.[2].shows ?? { paths: [directPath, directPath] };
}

const savedRuns = entries.map(([commit, scenario, run]) => ({
  ...run,
  commit,
  offset: FRAME_OFFSETS[`${commit} ${scenario}`] ?? 0,
  isCorrected: listChanges(commit, 'savedRuns').flat().includes(scenario),
}));

describe('saved runs', () => {
  test.each(savedRuns)('of $commit: $file.scenario', async (run) => {
    const { file, shows, end, offset, isCorrected } = run;
    const { status, document } = await open(JSON.stringify(file));
    expect(status).toBe(0);
    expect(document).toMatchObject({
      scenario: file.scenario,
      frame: (file.frame as number) - offset,
      caption: expect.stringMatching(/\S/),
    });
    const facts = await projectFile(document.topic, JSON.stringify(file));
    const actual = {
      end: document.end + offset,
      facts: shows ? selectFacts(facts, Object.keys(shows)) : facts,
    };
    if (isCorrected) expect(actual).not.toEqual({ end, facts: shows });
    else if (shows) expect(actual).toEqual({ end, facts: shows });
    else expect(actual).toMatchObject({ end, facts: findLaterFacts(file) });
    // A link opens only if it has at most 1,500 characters and 200 deviations.
    const text = file.text as string;
    const { d: deviations } = JSON.parse(unpackText(text, FILE_LIMITS.maxJsonBytes));
    expect(document.address === null).toBe(text.length > 1500 || deviations.length > 200);
  });
});

describe('a file that is no such run is refused with its cause', () => {
  const [, , { file }] = entries[0]!;
  const text = file.text as string;
  test.each([
    ['an empty file', '', /is no exported run/],
    ['something else', '{"replicas":[]}', /is no exported run.*Export run as JSON/],
    ['a file cut short', JSON.stringify(file).slice(0, 60), /cut short/],
    ['a newer format', JSON.stringify({ ...file, lockstep: 2 }), /has format 2.*newer/],
    ['a field missing', JSON.stringify({ ...file, text: undefined }), /damaged.*“text”/],
    ['a damaged text', JSON.stringify({ ...file, text: text.slice(3) }), /damaged or cut short/],
    ['a text too long', JSON.stringify({ ...file, text: 'A'.repeat(6e5) }), /longer than 500000/],
    ['an unknown scenario', JSON.stringify({ ...file, scenario: 'nope' }), /“nope”.*not have/],
    ['a run of another file', JSON.stringify({ ...file, scenario: 'local' }), /from another file/],
    [
      'another scenario’s run',
      JSON.stringify({
        ...file,
        scenario: 'doctors',
        text: entries[1]![2].file.text,
      }),
      /not an action of this figure/,
    ],
    ['17 MB', `{"lockstep":1,"text":"${'A'.repeat(17e6)}"}`, /17 MB.*16 MB/],
  ])('%s', async (_, content, cause) => {
    const startTime = getCpuTimeMs();
    const { status, error } = await open(content);
    expect(status).toBe(2);
    expect(error).toMatch(/^run\.json: /);
    expect(error).toMatch(cause);
    expect(getCpuTimeMs() - startTime).toBeLessThan(2000);
  });
});
