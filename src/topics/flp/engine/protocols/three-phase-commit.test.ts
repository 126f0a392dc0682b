import { expect, test } from 'vitest';
import { applyEventId, buildGraph, type Configuration, getConfiguration } from '../graph.ts';
import { TransitionSystem } from '../transition-system.ts';
import { threePhaseCommit } from './three-phase-commit.ts';

type Step = readonly [p: number, message: string | null];

const PRECOMMITTED: readonly Step[] = [
  [1, null],
  [0, 'V1'],
  [2, null],
  [0, 'V1'],
  [1, 'P'],
];

test('commits if no process times out', () => {
  const { outputs } = playSteps([
    ...PRECOMMITTED,
    ...([
      [2, 'P'],
      [0, 'A'],
      [0, 'A'],
      [1, 'D1'],
      [2, 'D1'],
    ] as const),
  ]);
  expect(outputs).toEqual([1, 1, 1]);
});

test('a false suspicion breaks agreement: p2 times out before the precommit, p1 after', () => {
  const { outputs, envelopes } = playSteps([...PRECOMMITTED, [2, null], [1, null]]);
  expect(outputs).toEqual([null, 1, 0]);
  expect(envelopes).toEqual(['p0 A', 'p2 P']);
});

test.each([2, 3, 4])('with %i yes votes, some runs decide both 0 and 1', (processes) => {
  const graph = buildGraph(threePhaseCommit(processes), { inputs: [Array(processes).fill(1)] });
  const ends = graph.keys.flatMap((_, node) => {
    if (graph.firstEdge[node] !== graph.firstEdge[node + 1]) return [];
    const { stateIds } = getConfiguration(graph, node);
    return [new Set(stateIds.map((local) => graph.system.getState(local).output))];
  });
  expect(ends.every((outputs) => !outputs.has(null))).toBe(true);
  expect(ends.some((outputs) => outputs.size === 2)).toBe(true);
  for (const value of [0, 1] as const) {
    expect(ends.some((outputs) => outputs.size === 1 && outputs.has(value))).toBe(true);
  }
});

test.each([2, 3, 4])(
  'with %i processes, an undecided one can always step without a message',
  (processes) => {
    const graph = buildGraph(threePhaseCommit(processes));
    graph.keys.forEach((_, node) => {
      const { stateIds } = getConfiguration(graph, node);
      const events = graph.events.subarray(graph.firstEdge[node], graph.firstEdge[node + 1]);
      stateIds.forEach((local, p) => {
        if (graph.system.getState(local).output === null) expect(events).toContain(p);
      });
    });
  },
);

/** Applies the steps to three processes that all vote yes. */
function playSteps(steps: readonly Step[]) {
  const system = new TransitionSystem(threePhaseCommit(3));
  const { stateIds, buffer } = steps.reduce<Configuration>(
    (before, [p, message]) => {
      const event = system.internEvent({ p, message });
      if (message !== null) expect(before.buffer).toContain(event);
      return applyEventId(system, before, event);
    },
    { stateIds: system.getInitialStateIds([1, 1, 1]), buffer: [] },
  );
  const envelopes = buffer.map((envelope) => {
    const { to, message } = system.getEnvelope(envelope);
    return `p${to} ${message}`;
  });
  return {
    outputs: stateIds.map((local) => system.getState(local).output),
    envelopes: envelopes.sort(),
  };
}
