import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as fc from 'fast-check';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { type AnyScenario, withCustomConfig } from '#core/engine.ts';
import { getPieceId } from '#core/piece-figure.ts';
import { type AnyFrame, computeFrames, createMainRun } from '#core/timeline.ts';
import { listParts } from '#drawing/sequence/scene.ts';
import { formatLane, recordHistory } from '#player/views/timeline/history.ts';
import { layOutTimeline } from '#player/views/timeline/layout.ts';
import type { TimelineSource } from '#player/views/timeline/source.ts';
import {
  expectSoundLayout,
  LAPTOP,
  listInFlight,
  openViewport,
  PHONE,
} from '#player/views/timeline/testing/checks.ts';
import { pieces } from './pieces.ts';

/** A scenario, with the lane and the text of a flag that states its result as the piece's page does. */
type Result = readonly [scenario: string, lane: string, text: RegExp, colour: 'red' | 'green'];

const RESULTS: readonly Result[] = [
  ['aurora-quorum', 'Database', /write quorum/, 'red'],
  ['aurora-quorum-short-read', 'Database', /stale v1/, 'red'],
  ['calm', 'Replica A', /retracted/, 'red'],
  ['calm-manifest', 'Replica A', /no/, 'green'],
  ['causal-snapshot', 'Reader', /170/, 'red'],
  ['causal-snapshot-vector', 'Reader', /200/, 'green'],
  ['chain-replication-any', 'Reader', /older/, 'red'],
  ['chain-replication-gap', 'Server D', /skipped/, 'red'],
  ['disaggregated-storage', 'Compute', /40/, 'green'],
  ['disaggregated-storage-dsql', 'Node B', /rejected/, 'red'],
  ['connection-pool', 'Client B', /leaked/, 'red'],
  ['connection-pool-lock', 'Client B', /two/, 'red'],
  ['container-network', 'Remote', /bypassed/, 'red'],
  ['container-network-filtered', 'Host', /FORWARD/, 'red'],
  ['crypto-shredding', 'Reader', /readable/, 'red'],
  ['dblog-snapshot', 'Sink', /2 stale/, 'red'],
  ['dblog-snapshot-drop', 'Sink', /equals/, 'green'],
  ['dead-letter-queue', 'Database', /stale/, 'red'],
  ['dead-letter-queue-retries', 'Consumer', /out of order/, 'red'],
  ['distributed-group-by', 'Coordinator', /a = 5/, 'red'],
  ['distributed-group-by-shuffle', 'Coordinator', /d = 12/, 'green'],
  ['dns-race', 'DNS', /empty/, 'red'],
  ['dns-race-recheck', 'DNS', /rejected/, 'green'],
  ['durable-execution-twice', 'Services', /charge/, 'red'],
  ['durable-execution-key', 'Services', /key/, 'green'],
  ['ecmp', 'Router', /10 reset/, 'red'],
  ['ecmp-resilient', 'Router', /4 reset/, 'red'],
  ['erasure-coding', 'Client', /parity/, 'green'],
  ['erasure-coding-overwrite', 'Store', /lost update/, 'red'],
  ['escrow-trust', 'Shop B', /twice/, 'red'],
  ['failure-detector', 'Registry', /false/, 'red'],
  ['failure-detector-long', 'Registry', /crash/, 'green'],
  ['fast-collision', 'Acceptor R3', /collision/, 'red'],
  ['fast-small-quorum', 'Acceptor R3', /blue/, 'red'],
  ['hdfs-replication', 'NameNode', /single/, 'green'],
  ['hdfs-replication-missing', 'NameNode', /missing/, 'red'],
  ['head-of-line', 'TCP client', /^10 /, 'green'],
  ['head-of-line', 'QUIC client', /^3 /, 'green'],
  ['hedged-requests', 'Clients', /B: 30/, 'green'],
  ['hedged-requests-off', 'Clients', /B: 100/, 'red'],
  ['herd', 'ZooKeeper, one znode', /24/, 'red'],
  ['herd-no-recheck', 'Client 5', /two/, 'red'],
  ['maglev-connections', 'Server C', /resets/, 'red'],
  ['kafka-partitions', 'Consumer C2', /b1/, 'red'],
  ['kafka-partitions-crash', 'Consumer C2', /duplicate f2/, 'red'],
  ['maxwait', 'Controller', /tardy/, 'red'],
  ['maxwait-forever', 'Controller', /deadline/, 'red'],
  ['new-enemy', 'Ben', /leaked/, 'red'],
  ['new-enemy-token', 'Ben', /no leak/, 'green'],
  ['overlay-network', 'Hosts 2–9', /direct/, 'green'],
  ['overlay-network-vxlan', 'Host 2', /tenant A/, 'green'],
  ['wireguard-handshake-keys', 'Router', /same keys/, 'green'],
  ['pitr', 'Replica', /empty/, 'red'],
  ['reconcile-loop-edge', 'API server', /2 of 3/, 'red'],
  ['reconcile-loop-stale', 'API server', /6 of 5/, 'red'],
  ['replication-slot', 'Connector', /8.*2/, 'red'],
  ['simulation-testing', 'Server', /twice/, 'red'],
  ['simulation-testing-fixed', 'Server', /duplicate/, 'green'],
  ['zab', 'Reader', /stale/, 'red'],
];

/** Number of messages in flight, for the engines whose state has it. */
const IN_FLIGHT: Readonly<Record<string, (state: AnyFrame['state']) => number>> = {
  'calm-second': ({ received }) => 8 - received.flat().length,
  'causal-snapshot-second': ({ progress }) => 4 - progress[0] - progress[1],
  'chain-replication': ({ chain }) => chain.messages.length,
  'maxwait-second': ({ rounds }) => Number(rounds.at(-1)?.delay === null),
  'reconcile-loop': ({ events }) => events.length,
  'simulation-testing-second': ({ system }) => system.up.length + system.down.length,
};

/** Field that belongs to a preset's script, and has no control. */
const SCRIPT_FIELD = 'isCounter';
const CHOICES = await fc.sample(fc.array(fc.nat(), { minLength: 25, maxLength: 25 }), {
  seed: 1,
  numRuns: 4,
});

/** Finds the name, scenarios and games of the figure in a folder. */
function findContent(folder: string) {
  const id = basename(globSync(join(folder, '*.figure.ts'))[0]!, '.figure.ts');
  const { scenarios, games } = pieces.find((piece) => piece.id === getPieceId(id))!;
  return {
    id,
    scenarios: scenarios.filter(({ figures }) => figures.includes(id)),
    games: games.filter(({ figure }) => figure === id),
  };
}

const timelines = await Promise.all(
  globSync(join(import.meta.dirname, '../pieces/*/*/**/timeline.ts')).map(async (path) => ({
    ...findContent(dirname(path)),
    folder: dirname(path),
    source: (await import(pathToFileURL(path).href)).default as TimelineSource,
  })),
);

const play = (scenario: AnyScenario) => computeFrames(scenario, createMainRun(scenario));

/** Lists a scenario under each other value of each of its menus and switches. */
function listSettings(scenario: AnyScenario): readonly AnyScenario[] {
  const { config, configSchema } = scenario;
  return Object.entries(Object(configSchema).entries ?? {}).flatMap(([field, schema]) =>
    (Object(schema).options ?? [true, false])
      .filter((value: unknown) => value !== config[field] && field !== SCRIPT_FIELD)
      .map((value: unknown) => ({ ...config, [field]: value }))
      .filter((changed: unknown) => v.is(configSchema!, changed))
      .map((changed: unknown) => withCustomConfig(scenario, changed)),
  );
}

function playChoices({ engine, config, seed }: AnyScenario, choices: readonly number[]) {
  const frames: AnyFrame[] = [
    { index: 0, state: engine.init(config, seed), action: null, events: [] },
  ];
  for (const choice of choices) {
    const { state } = frames.at(-1)!;
    const actions = engine.enabled(state);
    if (actions.length === 0) break;
    const action = actions[choice % actions.length];
    frames.push({ index: frames.length, action, ...engine.step(state, action) });
  }
  return frames;
}

test('each result belongs to a piece with a Timeline', () => {
  const ids = timelines.flatMap(({ scenarios }) => scenarios.map(({ id }) => id));
  expect(RESULTS.filter(([id]) => !ids.includes(id))).toEqual([]);
});

describe.each(timelines)('$id', ({ id, folder, source, scenarios, games }) => {
  test('its figure loads the Timeline on demand', () => {
    expect(readFileSync(join(folder, `${id}.figure.ts`), 'utf8')).toContain(
      "import('./timeline.ts')",
    );
  });

  test('each message is sent before it ends, under every setting and random actions', () => {
    const all = [
      ...scenarios,
      ...listSettings(scenarios[0]!),
      // A game shows no Timeline, so only its configuration matters, not its rounds.
      ...games.map(({ scenario }) => ({ ...scenario, engine: scenarios[0]!.engine })),
    ];
    for (const frames of all.flatMap((each) => [
      play(each),
      ...CHOICES.map((choices) => playChoices(each, choices)),
    ])) {
      const counts = listInFlight(source, frames).map(({ length }) => length);
      const countInFlight = IN_FLIGHT[id];
      if (countInFlight) expect(counts).toEqual(frames.map(({ state }) => countInFlight(state)));
      const { messages, marks, spans } = recordHistory(source, frames);
      expect([...messages, ...marks].map(({ label }) => label).join()).not.toMatch(
        /undefined|null|NaN/,
      );
      const isDown = (party: number, frame: number) =>
        spans.some(
          ({ lane, kind, start, end }) =>
            kind === 'down' && lane === party && start <= frame && frame < end,
        );
      expect(messages.filter(({ from, sentAt }) => isDown(from, sentAt))).toEqual([]);
      expectSoundLayout(source, frames, 13);
    }
  });

  test('each frame of each scenario is laid out, with the labels of its messages and marks', () => {
    const missing: string[] = [];
    for (const scenario of scenarios) {
      const frames = play(scenario);
      expectSoundLayout(source, frames, 1);
      const history = recordHistory(source, frames);
      for (const sheet of [LAPTOP, PHONE])
        for (const { index } of frames.slice(1)) {
          const parts = listParts(layOutTimeline(openViewport(history, sheet, index)).scene);
          const news = [
            ...history.messages.filter(({ sentAt }) => sentAt === index),
            ...history.marks.filter(({ frame }) => frame === index),
          ];
          for (const { label } of news)
            if (label && !parts.some((part) => part.type === 'text' && part.text === label))
              missing.push(`${scenario.id}, frame ${index}, ${sheet.width} px: ${label}`);
        }
    }
    expect(missing).toEqual([]);
  });

  test('the result has a flag, and a run that goes well has no red one', () => {
    expect.hasAssertions();
    for (const scenario of scenarios) {
      const { lanes, marks } = recordHistory(source, play(scenario));
      const flags = marks
        .filter(({ isDecisive }) => isDecisive)
        .map(({ lane, label, isFailure }) => [
          formatLane(lanes[lane]!),
          label,
          isFailure ? 'red' : 'green',
        ]);
      for (const [, lane, text, colour] of RESULTS.filter(([each]) => each === scenario.id)) {
        expect(flags, scenario.id).toContainEqual([lane, expect.stringMatching(text), colour]);
        if (colour === 'green') expect(flags.flat(), scenario.id).not.toContain('red');
      }
    }
  });
});
