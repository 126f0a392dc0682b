import { describe, expect, test } from 'vitest';
import { type Analysis, analyse } from '../analysis.ts';
import {
  applyEvent,
  createInitialConfiguration,
  type ExactConfiguration,
  locateInGraph,
} from '../exact-configuration.ts';
import { buildGraph, type Graph } from '../graph.ts';
import type { Envelope, LocalState } from '../protocol.ts';
import { reduceAndIntern, STALE_EVENT, toRunEvent, translateDelivery } from '../quotient.ts';
import { computeReachableWithout } from '../stopped.ts';
import { BOTH, ONE, ZERO } from '../valency.ts';
import {
  formatMessage,
  majorityRounds,
  parseMessage,
  type RoundMessage,
  type RoundsData,
  TIE_RULES,
  type TieRule,
} from './majority-rounds.ts';

const analyseRounds = (tie: TieRule, lead: number): Analysis =>
  analyse(buildGraph(majorityRounds({ tie, lead })));

const countValueSet = (set: number) => (values: Uint8Array) =>
  values.filter((v) => v === set).length;

describe.each(TIE_RULES)('with %s at a tie', (tie) => {
  const { graph } = analyseRounds(tie, 2);

  test('the graph has no dead ends', () => {
    expect(countDeadEnds(graph)).toBe(0);
  });

  test('steps of different processes commute', () => {
    expect(checkDiamonds(graph)).toEqual({ failed: 0, checked: expect.any(Number) });
  });
});

describe('the maximum lead', () => {
  test('a lead of one phase creates false dead ends', () => {
    expect([
      countDeadEnds(analyseRounds('keep', 1).graph),
      countDeadEnds(analyseRounds('one', 1).graph),
    ]).toEqual([198, 192]);
  });

  test('the number of bivalent configurations is the same for leads 3 and 4', () => {
    const [three, four] = [analyseRounds('one', 3), analyseRounds('one', 4)];
    expect([three, four].map(({ reachable }) => countValueSet(BOTH)(reachable))).toEqual([
      1788, 1788,
    ]);
  });
});

test.each(['coin', 'keep'] as const)('exchanging 0 and 1 changes nothing with %s', (tie) => {
  const { graph, reachable } = analyseRounds(tie, 2);
  const allActive = [true, true, true];
  for (const [key, node] of graph.nodeByKey) {
    const { localStates, envelopes } = decodeKey(graph, key);
    const { configuration } = reduceAndIntern(
      graph.system,
      localStates.map(flipState),
      envelopes.map((envelope) => ({
        ...envelope,
        message: formatMessage(flipMessage(parseMessage(envelope.message))),
      })),
      allActive,
    );
    const twin = graph.nodeByKey.get(
      String.fromCharCode(...configuration.stateIds, ...configuration.buffer),
    );
    expect(reachable[twin!]).toBe([0, ONE, ZERO, BOTH][reachable[node]!]);
  }
});

describe('with one process stopped', () => {
  const countBlocked = (tie: TieRule) => {
    const { graph, decided } = analyseRounds(tie, 2);
    const undecided = graph.keys.flatMap((_, node) => (decided[node] ? [] : [node]));
    const blocked = [0, 1, 2].map((p) => {
      const values = computeReachableWithout(graph, p);
      return undecided.filter((node) => values[node] === 0).length;
    });
    return { total: 3 * undecided.length, blocked: blocked.reduce((sum, n) => sum + n, 0) };
  };

  test('the others can always decide if a tie gives 1, or a coin', () => {
    expect(countBlocked('one')).toEqual({ total: 9828, blocked: 0 });
    expect(countBlocked('coin')).toEqual({ total: 15_282, blocked: 0 });
  });

  test('the others can tie for ever if a tie keeps the estimate', () => {
    expect(countBlocked('keep')).toEqual({ total: 11_646, blocked: 2856 });
  });
});

test.each(['one', 'coin'] as const)('the graph follows runs with %s step by step', (tie) => {
  const protocol = majorityRounds({ tie });
  const graph = buildGraph(protocol);
  let configuration = createInitialConfiguration(protocol, [0, 0, 1]);
  for (let turn = 0; turn < 1500; turn += 1) {
    const { node, rounds } = locateInGraph(graph, configuration);
    const edges = graph.firstEdge[node + 1]! - graph.firstEdge[node]!;
    for (const envelope of listStaleMessages(graph, configuration, node, rounds)) {
      const afterStale = applyEvent(protocol, configuration, {
        p: envelope.to,
        message: envelope.message,
      });
      expect(locateInGraph(graph, afterStale)).toEqual({ node, rounds });
      configuration = afterStale;
    }
    const edge = graph.firstEdge[node]! + ((turn * 7919) % edges);
    configuration = applyEvent(
      protocol,
      configuration,
      toRunEvent(graph, graph.events[edge]!, rounds),
    );
    expect(locateInGraph(graph, configuration)).toEqual({
      node: graph.targets[edge],
      rounds: rounds + graph.roundShifts[edge]!,
    });
  }
  expect(locateInGraph(graph, configuration).rounds).toBeGreaterThan(50);
});

test('two coins can be tossed in one step', () => {
  const protocol = majorityRounds({ tie: 'coin' });
  const { system } = buildGraph(protocol);
  const data: RoundsData = {
    phase: 1,
    x: 0,
    proposal: null,
    early: [
      { phase: 2, value: 1 },
      { phase: 3, value: null },
    ],
  };
  const local = system.internState(0, { input: 0, output: null, data });
  const delivery = system.internEvent({ p: 0, message: 'P1 ⊥' });
  expect(system.listOutcomes(local, delivery).map((event) => system.getEvent(event).coins)).toEqual(
    ['00', '1', '01'],
  );
});

test('messages round-trip through parsing and formatting', () => {
  for (const message of ['R1 0', 'P1 ⊥', 'R12 1', 'P3 1']) {
    expect(formatMessage(parseMessage(message))).toBe(message);
  }
});

const countDeadEnds = ({ keys, firstEdge }: Graph): number =>
  keys.filter((_, node) => firstEdge[node] === firstEdge[node + 1]).length;

/** Checks that pairs of edges at different processes commute, unless one order is deferred. */
function checkDiamonds(graph: Graph) {
  const { firstEdge, events, targets, system } = graph;
  const applyPair = (edge: number, other: number): number | undefined => {
    const { coins } = system.getEvent(events[other]!);
    const delivery = translateDelivery(graph, edge, system.getDelivery(events[other]!));
    if (delivery === STALE_EVENT) return targets[edge];
    const event = system.internEvent({ ...system.getEvent(delivery), ...(coins && { coins }) });
    const node = targets[edge]!;
    const next = events.subarray(firstEdge[node], firstEdge[node + 1]).indexOf(event);
    return next < 0 ? undefined : targets[firstEdge[node]! + next];
  };
  let [checked, failed] = [0, 0];
  for (let node = 0; node < graph.keys.length; node += 1) {
    for (let e = firstEdge[node]!; e < firstEdge[node + 1]!; e += 1) {
      for (let f = e + 1; f < firstEdge[node + 1]!; f += 1) {
        if (system.getProcess(events[e]!) === system.getProcess(events[f]!)) continue;
        const [one, two] = [applyPair(e, f), applyPair(f, e)];
        if (one === undefined || two === undefined) continue;
        checked += 1;
        if (one !== two) failed += 1;
      }
    }
  }
  return { checked, failed };
}

function decodeKey({ system }: Graph, key: string) {
  const numbers = Array.from(key, (c) => c.charCodeAt(0));
  return {
    localStates: numbers.slice(0, 3).map((id) => system.getState(id) as LocalState<RoundsData>),
    envelopes: numbers.slice(3).map((id) => system.getEnvelope(id)),
  };
}

const flip = (value: RoundMessage['value']) => (value === null ? null : value ? 0 : 1);

const flipMessage = ({ phase, value }: RoundMessage): RoundMessage => ({
  phase,
  value: flip(value),
});

function flipState({ output, data }: LocalState<RoundsData>): LocalState {
  const x = flip(data.x) as 0 | 1;
  const { phase, proposal } = data;
  return {
    input: x,
    output: flip(output),
    data: { phase, x, proposal: flip(proposal), early: data.early.map(flipMessage) },
  };
}

/** Lists the messages in a run's buffer that the quotient has dropped from its node. */
function listStaleMessages(
  graph: Graph,
  configuration: ExactConfiguration,
  node: number,
  rounds: number,
): readonly Envelope[] {
  const nodeMessages = decodeKey(graph, graph.keys[node]!).envelopes.map(({ to, message }) => {
    const { phase, value } = parseMessage(message);
    return `${to} ${formatMessage({ phase: phase + 2 * rounds, value })}`;
  });
  return configuration.buffer.filter(({ to, message }) => {
    const index = nodeMessages.indexOf(`${to} ${message}`);
    if (index >= 0) nodeMessages.splice(index, 1);
    return index < 0;
  });
}
