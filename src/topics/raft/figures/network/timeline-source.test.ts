import { expect, test } from 'vitest';
import { createDraw } from '#core/random.ts';
import { scaleRuns } from '#core/testing/thorough.ts';
import { computeFrames, createMainRun, labelFrames } from '#core/timeline.ts';
import { recordHistory } from '#player/views/timeline/history.ts';
import { expectSoundLayout, listInFlight } from '#player/views/timeline/testing/checks.ts';
import { formatServer } from '../../engine/format.ts';
import { networkEngine } from '../../engine/network/engine.ts';
import { type Message, NETWORK_RULES, type NetworkConfig } from '../../engine/network/types.ts';
import { networkScenarios } from '../../scenarios/network.ts';
import type { NetworkFrame } from './network-view.ts';
import source from './timeline-source.ts';

function runPreset(id: string) {
  const scenario = networkScenarios.find((each) => each.id === id)!;
  const frames = computeFrames(scenario, createMainRun(scenario) as never);
  return { frames, labels: labelFrames(scenario, frames), ...recordHistory(source, frames) };
}

function getTone(message: Message): string | undefined {
  if (message.kind === 'RequestVote reply') return message.isGranted ? 'reply' : 'refusal';
  if (message.kind === 'AppendEntries reply') return message.isSuccess ? 'reply' : 'refusal';
  return undefined;
}

function expectTraceOfNetwork(frames: readonly NetworkFrame[]): void {
  const traced = listInFlight(source, frames).map((messages) =>
    messages.map(({ id, from, to, colour, tone }) => [id, from, to, colour.number, tone].join()),
  );
  const network = frames.map(({ state }) =>
    state.messages.map((each) =>
      [each.id, formatServer(each.from), formatServer(each.to), each.term, getTone(each)].join(),
    ),
  );
  expect(traced).toEqual(network);
  const { messages, spans } = recordHistory(source, frames);
  const receipts = messages.filter(({ isLost, endedAt }) => !isLost && endedAt < Infinity);
  expect(receipts.map(({ endedAt }) => endedAt).toSorted((a, b) => a - b)).toEqual(
    frames.filter(({ events }) => events[0]?.kind === 'deliver').map(({ index }) => index),
  );
  expect(messages.filter(({ description }) => description.includes('undefined'))).toEqual([]);
  const wrongSpans = spans.filter(({ lane, kind, start, end }) =>
    frames.slice(start, end).some(({ state: { hosts, raft } }) => {
      if (kind === 'partitioned') return !hosts[lane]!.isPartitioned;
      const role = hosts[lane]!.isCrashed ? 'down' : raft.servers[lane]!.role;
      return role !== (kind === 'up' ? 'follower' : kind);
    }),
  );
  expect(wrongSpans).toEqual([]);
}

/** Plays a run in which four of five actions deliver a message or advance the clock, if they can. */
function playRandomly(config: NetworkConfig, seed: number): readonly NetworkFrame[] {
  const draw = createDraw(seed);
  const frames: NetworkFrame[] = [
    { index: 0, state: networkEngine.init(config, seed), action: null, events: [] },
  ];
  while (frames.length < 150) {
    const { state } = frames.at(-1)!;
    const all = networkEngine.enabled(state);
    const progress = all.filter(({ type }) => type === 'deliver' || type === 'advance');
    const actions = progress.length > 0 && draw(5) > 0 ? progress : all;
    const action = actions[draw(actions.length)]!;
    frames.push({ index: frames.length, action, ...networkEngine.step(state, action) });
  }
  return frames;
}

test.each(networkScenarios.map(({ id }) => id))('the Timeline of %s follows its network', (id) => {
  const { frames } = runPreset(id);
  expectTraceOfNetwork(frames);
  expectSoundLayout(source, frames, 4);
});

test.each([null, ...NETWORK_RULES])(
  'the Timeline follows the network in random runs, with %s off',
  (broken) => {
    const types = new Set<string | undefined>();
    for (let seed = 0; seed < scaleRuns(60); seed += 1) {
      const frames = playRandomly(
        { servers: seed % 3 ? 3 : 5, broken, hasTimers: seed % 2 === 0 },
        seed,
      );
      expectTraceOfNetwork(frames);
      expectSoundLayout(source, frames, 50);
      for (const { action } of frames) types.add(action?.type);
    }
    expect([...types]).toEqual(
      expect.arrayContaining(['drop', 'crash', 'restart', 'partition', 'write']),
    );
  },
);

test('elections and committed writes have flags', () => {
  const { marks, labels } = runPreset('leader-crash');
  expect(marks.filter(({ isDecisive }) => isDecisive)).toMatchObject([
    { lane: 0, label: expect.stringMatching(/elected/) },
    { lane: 0, label: expect.stringMatching(/x=1 committed/) },
    { lane: 1, frame: labels.elected },
  ]);
});

test('a write is flagged once, although the next leader commits it again', () => {
  const flags = runPreset('log-repair').marks.filter(({ label }) => label?.startsWith('x=3'));
  expect(flags).toMatchObject([{ lane: 1, isDecisive: true }]);
});

test('the frame that loses a committed entry has a failure’s flag', () => {
  const { marks, labels } = runPreset('unsafe-commit');
  const flags = marks.filter(({ isDecisive, isFailure }) => isDecisive && isFailure);
  expect(flags.map(({ frame }) => frame)).toEqual([labels.violated]);
});

test('an idle cluster is routine from its first timed heartbeat on, and a repair is not', () => {
  const idle = runPreset('running-cluster');
  const first = idle.frames.findIndex(({ events }) => events[0]?.kind === 'heartbeat');
  expect(idle.routines).toEqual(idle.frames.map((_, i) => (i >= first ? 'heartbeat' : null)));
  const { routines, labels } = runPreset('log-repair');
  expect([labels.rejected, labels.retry, labels.truncated].map((i) => routines[i!])).toEqual([
    null,
    null,
    null,
  ]);
});
