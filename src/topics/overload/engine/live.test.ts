import { expect, test } from 'vitest';
import { MITIGATION_IDS, type MitigationId } from './controls.ts';
import { MAX_KEPT_TRACES } from './lazy-trace.ts';
import { type LiveAction, type LiveState, liveEngine } from './live.ts';
import { describeServer } from './live-captions.ts';
import { getContents } from './measure.ts';
import { getSample, getSeries } from './series.ts';

/** Takes each action at its time, and returns the last state. */
function play(...actions: readonly (readonly [at: number, action: LiveAction])[]): LiveState {
  let state = liveEngine.init({ mitigations: [], stall: null, until: 60_000 }, 1);
  for (const [at, action] of actions) {
    while (state.now < at) state = liveEngine.step(state, { type: 'tick' }).state;
    state = liveEngine.step(state, action).state;
  }
  return state;
}

const STORM = [3000, { type: 'stall', ms: 1100 }] as const;
const toggle = (at: number, mitigation: MitigationId) =>
  [at, { type: 'switch', mitigation }] as const;
const getGoodput = ({ trace }: LiveState, at = 40_000): number => getSample(trace, at).goodput;

test.each([2000, 3000, 7000, 12_000])(
  'at %i ms a stall of 1.0 s passes, and 1.1 s does not',
  (at) => {
    const results = [1000, 1100].map((ms) => getGoodput(play([at, { type: 'stall', ms }])));
    expect(results).toEqual([28, 0]);
  },
);

test('in the storm each request makes four attempts, and the queue grows by the excess', () => {
  const { trace } = play(STORM);
  const [before, after] = [getSample(trace, 20_000), getSample(trace, 21_000)];
  expect(after).toMatchObject({ requests: 28, attempts: 4 * 28, throughput: 40, goodput: 0 });
  expect(after.queued - before.queued).toBe(4 * 28 - 40);
  expect(after.queued).toBe(getContents(trace, 21_000.001).queued.length);
});

test.each(MITIGATION_IDS)('%s prevents the storm, and ends it unless it is backoff', (id) => {
  expect(getGoodput(play(toggle(2000, id), STORM))).toBe(28);
  expect(getGoodput(play(STORM, toggle(10_000, id))) >= 28).toBe(id !== 'backoff');
});

test('after a storm, the caption attributes the remaining queue to LIFO', () => {
  const { trace } = play(STORM, toggle(10_000, 'lifo'));
  const { queued } = getSample(trace, 16_000);
  expect(queued).toBeGreaterThan(100);
  expect(describeServer(trace, 16_000)).toMatch(new RegExp(`${queued}.*LIFO`));
});

test.each(MITIGATION_IDS)('the caption reports the end of a storm only if %s ends it', (id) => {
  const reportsEnd = ({ trace }: LiveState) => /storm.*ended/.test(describeServer(trace, 45_000));
  expect(reportsEnd(play(STORM, toggle(10_000, id)))).toBe(id !== 'backoff');
  expect(reportsEnd(play(toggle(2000, id), STORM))).toBe(false);
});

test('a change leaves the past as it was', () => {
  const [plain, changed] = [play(STORM), play(STORM, [10_000, { type: 'restart' }])];
  expect(getSeries(changed.trace).slice(0, 101)).toEqual(getSeries(plain.trace).slice(0, 101));
  expect(getSample(changed.trace, 10_100).queued).toBe(0);
});

test('clients retry again if the breaker is disabled while it is open', () => {
  const { trace } = play(STORM, toggle(10_000, 'breaker'), toggle(12_000, 'breaker'));
  expect(getSample(trace, 12_000).blocked).toBeGreaterThan(0);
  expect(getSample(trace, 30_000)).toMatchObject({ blocked: 0, retries: 3 * 28 });
});

test('a run with many changes frees the requests of old ones, and computes the same ones again', () => {
  const first = play(STORM);
  const { attempts } = first.trace;
  expect(first.trace.attempts === attempts).toBe(true);
  let state = first;
  for (let change = 0; change < MAX_KEPT_TRACES; change++) {
    state = liveEngine.step(state, { type: 'switch', mitigation: 'lifo' }).state;
    getSeries(state.trace);
  }
  expect(first.trace.attempts === attempts).toBe(false);
  const listTimes = (all: typeof attempts) => all.map(({ sentAt, leftAt }) => [sentAt, leftAt]);
  expect(listTimes(first.trace.attempts)).toEqual(listTimes(attempts));
});
