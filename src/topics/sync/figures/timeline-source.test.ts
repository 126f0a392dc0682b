import { expect, test } from 'vitest';
import { createDraw } from '#core/random.ts';
import { scaleRuns } from '#core/testing/thorough.ts';
import { computeFrames, createMainRun, labelFrames } from '#core/timeline.ts';
import { playRandomly } from '#player/views/testing/algorithm.ts';
import { recordHistory } from '#player/views/timeline/history.ts';
import { expectSoundLayout, listInFlight } from '#player/views/timeline/testing/checks.ts';
import { type SyncFrame, syncEngine } from '../engine/engine.ts';
import { isUserAction } from '../engine/script.ts';
import { createState } from '../engine/state.ts';
import { NAMES } from '../engine/wording.ts';
import { scenarios } from '../scenarios/index.ts';
import { labelMessage } from './message-labels.ts';
import source from './timeline-source.ts';

const [ADA, SERVER, BEN] = [0, 1, 2];

function runPreset(id: string) {
  const scenario = scenarios.find((each) => each.id === id)!;
  const frames = computeFrames(scenario, createMainRun(scenario) as never);
  return { frames, labels: labelFrames(scenario, frames), ...recordHistory(source, frames) };
}

function expectTraceOfNetwork(frames: readonly SyncFrame[]): void {
  const inFlight = listInFlight(source, frames);
  const { messages, spans } = recordHistory(source, frames);
  const traced = frames.map(({ index }) => ({
    queues: NAMES.map((name) =>
      (['from', 'to'] as const).map((end) =>
        inFlight[index]!.filter((each) => each[end] === name).map(({ label }) => label),
      ),
    ),
    receipts: messages.filter(({ endedAt, isLost }) => endedAt === index && !isLost).length,
    offline: [ADA, BEN].map((phone) =>
      spans.some(
        ({ lane, kind, start, end }) =>
          lane === phone && kind === 'partitioned' && start <= index && index < end,
      ),
    ),
  }));
  expect(traced).toEqual(
    frames.map(({ state, action, index }) => ({
      queues: state.clients.map(({ up, down }) =>
        [up, down].map((queue) => queue.map((message) => labelMessage(state, message)[0])),
      ),
      receipts: action?.type === 'serve' || action?.type === 'deliver' ? 1 : 0,
      offline: state.clients.map(({ isOnline }) => index > 0 && !isOnline),
    })),
  );
}

test.each(scenarios)(
  'the Timeline has the engine’s messages in $id, and in random runs of its system',
  ({ id, config }) => {
    const { frames } = runPreset(id);
    expectTraceOfNetwork(frames);
    expectSoundLayout(source, frames, 3);
    for (let seed = 1; seed <= scaleRuns(30); seed += 1) {
      const draw = createDraw(100 * scenarios.findIndex((each) => each.id === id) + seed);
      const run = playRandomly(syncEngine, createState(config), 80, (state) => {
        const all = syncEngine.enabled(state);
        const network = all.filter((action) => !isUserAction(action));
        const choices = network.length > 0 && draw(3) > 0 ? network : all;
        return choices[draw(choices.length)];
      });
      expectTraceOfNetwork(run);
      expectSoundLayout(source, run, 40);
    }
  },
);

test('Replicache confirms a change after a push, a poke and a pull', () => {
  const { messages, marks } = runPreset('life-of-a-change');
  const own = messages.filter(({ from, to }) => from === ADA || to === ADA);
  expect(own.map(({ label }) => label)).toEqual(['push #1', 'ack', 'poke', 'pull', 'update']);
  expect(marks.filter(({ isDecisive }) => isDecisive)).toMatchObject([
    { lane: ADA, frame: own.at(-1)!.endedAt },
  ]);
});

test.each([
  ['rebase', 'rebased', ADA, /seat 2/, false],
  ['overwritten-seat', 'applied', SERVER, /Ben.*seat 1/, true],
  ['overwritten-seat', 'rebased', ADA, /seat 1/, true],
  ['lost-ack', 'offline', ADA, /ack/, true],
  ['higher-counter', 'applied', SERVER, /Ben.*seat 1/, true],
  ['lost-ack', 'skipped', SERVER, /duplicate/, false],
  ['duplicate-booking', 'twice', SERVER, /twice/, true],
  ['flicker', 'acknowledged', ADA, /change/, true],
  ['occ', 'retried', SERVER, /Ada/, true],
])('%s has a flag at the frame “%s”', (id, label, lane, fact, isFailure) => {
  const { marks, labels } = runPreset(id);
  const flag = marks.find(({ frame, isDecisive }) => isDecisive && frame === labels[label]);
  expect({ isFailure: false, ...flag }).toMatchObject({
    lane,
    isFailure,
    label: expect.stringMatching(fact),
  });
});
