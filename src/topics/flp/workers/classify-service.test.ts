import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { Cancelled, runInSlices, runToEnd } from '#core/slices.ts';
import { expectEqual } from '#core/testing/expect-equal.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { type Analysis, analyse, getValency, isCritical } from '../engine/analysis.ts';
import { analyseWithCrashes, type ClassifyProgress, classifySliced } from '../engine/classify.ts';
import { findHooks } from '../engine/event-pairs.ts';
import { buildGraph, getConfiguration, listApplicableEvents } from '../engine/graph.ts';
import { countLemma3 } from '../engine/lemma3.ts';
import { listTransferables, unpackAnalysis } from '../engine/packed.ts';
import type { Bit } from '../engine/protocol.ts';
import { createProtocol, PROTOCOLS, type ProtocolSpec } from '../engine/protocols/index.ts';
import { TIE_RULES } from '../engine/protocols/majority-rounds.ts';
import { computeReachableWithout } from '../engine/stopped.ts';
import { analyseInWorker } from './classify-client.ts';
import { ClassifyService } from './classify-service.ts';

const ROUNDS: ProtocolSpec = { name: 'majority-rounds', processes: 3, tie: 'coin', lead: 3 };
const INITIALLY_DEAD: ProtocolSpec = { name: 'initially-dead', processes: 3 };

const SPECS: readonly ProtocolSpec[] = [
  ...PROTOCOLS.filter((name) => name !== 'majority-rounds').map(
    (name): ProtocolSpec => ({ name, processes: 3 }),
  ),
  { name: 'paxos', processes: 2, ballots: 2 },
  ...TIE_RULES.map((tie): ProtocolSpec => ({ name: 'majority-rounds', processes: 3, tie })),
];

const analyseDirectly = (spec: ProtocolSpec, inputs: readonly Bit[]): Analysis =>
  analyse(buildGraph(createProtocol(spec), { inputs: [inputs] }));

describe('an analysis transferred to another thread', () => {
  test.each(SPECS)('equals the original: %o', async (spec) => {
    const inputs = [0, 1, 1].slice(0, spec.processes) as Bit[];
    const packed = await new ClassifyService().analyse(1, spec, inputs, () => {});
    const transferred = structuredClone(packed, { transfer: listTransferables(packed) });
    expect(packed.reachable).toHaveLength(0);
    const actual = await runInSlices(unpackAnalysis(transferred));
    expectSame(actual, analyseDirectly(spec, inputs));
  });

  test('can start from all input vectors', async () => {
    const actual = await analyseInWorker({ name: 'wait-majority', processes: 3 }, null);
    expectSame(
      actual,
      analyse(buildGraph(createProtocol({ name: 'wait-majority', processes: 3 }))),
    );
  });
});

/** Asserts that both analyses answer every query of the figures alike, IDs included. */
function expectSame(actual: Analysis, expected: Analysis): void {
  const { system: _, ...actualGraph } = actual.graph;
  const { system, ...graph } = expected.graph;
  expectEqual(actualGraph, graph);
  expectEqual(
    [actual.reverseEdges, actual.decided, actual.reachable],
    [expected.reverseEdges, expected.decided, expected.reachable],
  );
  for (const node of graph.keys.keys()) {
    expectEqual(queryNode(actual, node), queryNode(expected, node));
  }
  expect(runToEnd(countLemma3(actual))).toEqual(runToEnd(countLemma3(expected)));
  const perProcess = Array.from({ length: system.processes }, (_, p) =>
    computeReachableWithout(expected.graph, p),
  );
  expectEqual(actual.reachableIfStopped, perProcess);
}

function queryNode(analysis: Analysis, node: number) {
  const { system } = analysis.graph;
  const configuration = getConfiguration(analysis.graph, node);
  const eventIds = listApplicableEvents(system, configuration);
  return {
    eventIds,
    events: eventIds.map((id) => system.getEvent(id)),
    states: configuration.stateIds.map((id) => system.getState(id)),
    valency: getValency(analysis, node),
    isCritical: isCritical(analysis, node),
    hooks: [...findHooks(analysis, node)],
  };
}

describe('the classify service', () => {
  test('reports progress', async () => {
    // Reports depend on elapsed time, so each reading of the clock takes a millisecond.
    let now = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 1));
    onTestFinished(() => clock.mockRestore());
    const reports: ClassifyProgress[] = [];
    const analysis = await analyseInWorker(INITIALLY_DEAD, null, (progress) =>
      reports.push(progress),
    );
    const all = analysis.graph.keys.length;
    expect(reports.length).toBeGreaterThan(2);
    for (const { configurations, done } of reports) {
      expect(configurations).toBeLessThanOrEqual(all);
      expect(done).toBeLessThanOrEqual(configurations);
    }
  });

  test('a cancel ends one job and leaves the other', async () => {
    const abortController = new AbortController();
    const one = analyseInWorker(
      ROUNDS,
      [0, 1, 1],
      () => abortController.abort(),
      abortController.signal,
    );
    const other = analyseInWorker({ name: 'leader', processes: 3 }, [0, 1, 1]);
    await expect(one).rejects.toBeInstanceOf(Cancelled);
    expect((await other).graph.keys.length).toBeGreaterThan(0);
  });

  test('a job with an aborted signal does not start', async () => {
    const signal = AbortSignal.abort();
    const request = analyseInWorker(ROUNDS, null, () => expect.unreachable(), signal);
    await expect(request).rejects.toBeInstanceOf(Cancelled);
  });

  test('rejects oversized and invalid protocols', async () => {
    const service = new ClassifyService(THOROUGH ? undefined : 5_000);
    const large: ProtocolSpec = { name: 'paxos', processes: 3, ballots: 3 };
    await expect(service.analyse(1, large, null, () => {})).rejects.toThrow(
      `paxos has more than ${THOROUGH ? '500,000' : '5,000'} configurations.`,
    );
    const invalid: ProtocolSpec = { name: 'majority-rounds', processes: 2 };
    await expect(service.analyse(2, invalid, null, () => {})).rejects.toThrow(
      'are for 3 processes',
    );
  });

  test.each([INITIALLY_DEAD, THOROUGH ? ROUNDS : { ...ROUNDS, lead: 2 }])(
    'works in pieces that are small parts of the whole: %o',
    (spec) => {
      const protocol = createProtocol(spec);
      const times = [
        ...timeSlices(classifySliced(protocol)),
        ...timeSlices(analyseWithCrashes(protocol)),
      ];
      // The 98th percentile excludes slices interrupted by garbage collection or another program.
      const longest = times.toSorted((a, b) => a - b)[Math.floor(times.length * 0.98)];
      expect(longest).toBeLessThan(times.reduce((sum, time) => sum + time) / 20);
    },
  );
});

/** Yields the duration of each slice, in milliseconds. */
function* timeSlices(work: Generator): Generator<number, void, void> {
  for (let done: boolean | undefined = false; !done;) {
    const startTime = performance.now();
    ({ done } = work.next());
    yield performance.now() - startTime;
  }
}
