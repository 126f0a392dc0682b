import { describe, expect, test } from 'vitest';
import { findViolation } from '#core/engine.ts';
import { createLinkParameters, openLink } from '#core/link.ts';
import { createMainRun, getBranch, openRun, openTimeline } from '#core/timeline.ts';
import { searchPacked } from '../engine/packed/search.ts';
import { createModelConfig, type ModelOptions } from '../engine/spec/model-config.ts';
import { createCounterexampleRun } from './counterexample.ts';
import { checkerScenario } from './small.ts';

const small = { acceptors: 3, values: 2, ballots: 2 };
/** Models and the lengths of their shortest counterexamples, excluding crashes. */
const CASES: readonly (readonly [string, ModelOptions, number])[] = [
  ['phase 1 skipped', { ...small, broken: 'skip-phase-1' }, 6],
  ['two proposals', { ...small, broken: 'equivocate' }, 9],
  ['quorums of 1 and 2', { ...small, quorum1: 1, quorum2: 2 }, 10],
  ['quorums of 2 and 1', { ...small, quorum1: 2, quorum2: 1 }, 10],
  ['votes ignored', { ...small, broken: 'ignore-votes' }, 12],
  ['votes omitted', { ...small, broken: 'omit-votes' }, 12],
  ['promises broken', { ...small, broken: 'break-promise' }, 12],
  ['four members, quorums of two', { ...small, acceptors: 4, quorum1: 2, quorum2: 2 }, 12],
  ['amnesia', { ...small, broken: 'amnesia' }, 12],
  ['any vote copied', { ...small, ballots: 3, broken: 'copy-any' }, 17],
  [
    'a lower vote written over a higher one',
    { ...small, ballots: 3, broken: 'lower-overwrites' },
    17,
  ],
  ['one number for promise and vote', { ...small, ballots: 3, broken: 'one-number' }, 18],
  ['late promises counted', { ...small, ballots: 3, broken: 'late-promises' }, 9],
  ['votes deleted after the win', { ...small, broken: 'prune' }, 13],
  ['a promise counted twice', { ...small, broken: 'count-twice' }, 10],
];

function findCounterexample(size: ModelOptions) {
  const search = searchPacked(createModelConfig(size));
  for (;;) {
    const next = search.next();
    if (next.done) return next.value.violation!.actions;
  }
}

describe.each(CASES)('%s', (_, size, moves) => {
  const actions = findCounterexample(size);
  const deviations = createCounterexampleRun(createModelConfig(size), actions);
  const timeline = openRun(openTimeline(checkerScenario), {
    ...createMainRun(checkerScenario),
    deviations,
  });

  test(`takes ${moves} moves`, () => {
    expect(actions.filter((a) => a.type !== 'crash')).toHaveLength(moves);
  });

  test('replays as one branch that violates agreement only in its last frame', () => {
    expect(timeline.branches).toHaveLength(2);
    const { frames } = getBranch(timeline, 1);
    const broken = frames.filter(
      (f) => checkerScenario.engine.invariants.agreement!(f.state) !== null,
    );
    expect(broken.map((f) => f.index)).toEqual([frames.length - 1]);
    expect(findViolation(checkerScenario.engine, frames.at(-1)!.state)).not.toBeNull();
  });

  test('round-trips through a link', async () => {
    const branch = getBranch(timeline, 1);
    const link = createLinkParameters(branch, branch.frames.length - 1, checkerScenario.seed);
    expect(link.get('a')!.length).toBeLessThan(1500);
    const opened = await openLink(checkerScenario, link);
    expect(opened.notice).toBeNull();
    expect(getBranch(opened.timeline, opened.branch).frames).toEqual(branch.frames);
  });
});
