import { expect, test } from 'vitest';
import { applyEventId, buildGraph, type Configuration, encodeConfiguration } from '../graph.ts';
import type { Bit } from '../protocol.ts';
import { TransitionSystem } from '../transition-system.ts';
import { paxos } from './paxos.ts';

type Step = readonly [p: number, message: string | null];

/** Two competing proposers, up to where both a promise and a higher ballot are in flight to p0. */
const DUEL: readonly Step[] = [
  [0, null],
  [1, '1a:1'],
  [1, null],
];

test('the decision depends on which of two messages p0 receives first', () => {
  const duel = playSteps([1, 0], DUEL);
  expect(duel.envelopes).toEqual(['p0 1a:2', 'p0 1b:1']);
  expect(listReachableDecisions([1, 0], DUEL)).toEqual([0, 1]);
  expect(listReachableDecisions([1, 0], [...DUEL, [0, '1b:1']])).toEqual([1]);
  expect(listReachableDecisions([1, 0], [...DUEL, [0, '1a:2']])).toEqual([0]);
});

test('a proposer adopts the value of the vote reported in a promise', () => {
  const { outputs } = playSteps(
    [1, 0],
    [...DUEL, [0, '1b:1'], [0, '1a:2'], [1, '1b:2:1:1'], [0, '2a:2:1'], [1, '2b:2']],
  );
  expect(outputs).toEqual([null, 1]);
});

test('a preempted proposer still proposes, and gets no votes', () => {
  const { outputs, envelopes } = playSteps(
    [1, 0],
    [...DUEL, [0, '1a:2'], [0, '1b:1'], [1, '2a:1:1'], [1, '1b:2'], [0, '2a:2:0'], [1, '2b:2']],
  );
  expect(outputs).toEqual([null, 0]);
  expect(envelopes).toEqual(['p0 D0']);
});

function playSteps(inputs: readonly Bit[], steps: readonly Step[]) {
  const system = new TransitionSystem(paxos(2, 2));
  const { stateIds, buffer } = run(system, inputs, steps);
  return {
    outputs: stateIds.map((local) => system.getState(local).output),
    envelopes: buffer
      .map((envelope) => {
        const { to, message } = system.getEnvelope(envelope);
        return `p${to} ${message}`;
      })
      .sort(),
  };
}

function run(
  system: TransitionSystem,
  inputs: readonly Bit[],
  steps: readonly Step[],
): Configuration {
  return steps.reduce<Configuration>(
    (before, [p, message]) => {
      const event = system.internEvent({ p, message });
      if (message !== null) expect(before.buffer).toContain(event);
      return applyEventId(system, before, event);
    },
    { stateIds: system.getInitialStateIds(inputs), buffer: [] },
  );
}

/** Lists the values decided in any run that begins with `steps`. */
function listReachableDecisions(
  inputs: readonly Bit[],
  steps: readonly Step[],
): readonly (Bit | null)[] {
  const graph = buildGraph(paxos(2, 2), { inputs: [inputs] });
  const start = graph.nodeByKey.get(encodeConfiguration(run(graph.system, inputs, steps)))!;
  const seen = new Set([start]);
  const values = new Set<Bit | null>();
  for (const node of seen) {
    for (const target of graph.targets.subarray(graph.firstEdge[node], graph.firstEdge[node + 1])) {
      seen.add(target);
    }
    for (const character of graph.keys[node]!.slice(0, 2)) {
      const { output } = graph.system.getState(character.charCodeAt(0));
      if (output !== null) values.add(output);
    }
  }
  return [...values].sort();
}
