import { expect, test } from 'vitest';
import { thoroughOnly } from '#core/testing/thorough.ts';
import { analyse } from './analysis.ts';
import { buildGraph, encodeConfiguration, getConfiguration } from './graph.ts';
import type { Bit, LocalState } from './protocol.ts';
import { createProtocol, type ProtocolSpec } from './protocols/index.ts';
import { BOTH, ONE, ZERO } from './valency.ts';

/** Patterns of the messages that end in a value. */
const VALUE_MESSAGES: Partial<Record<ProtocolSpec['name'], RegExp>> = {
  leader: /^D.$/,
  paxos: /^D.$|^1b:.:.:.$|^2a:.:.$/,
};

// protocols/majority-rounds.test.ts has the same test for majority rounds.
test.each<ProtocolSpec>([
  { name: 'leader', processes: 2 },
  { name: 'leader', processes: 4 },
  { name: 'paxos', processes: 2, ballots: 2 },
  { name: 'paxos', processes: 3, ballots: 1 },
  ...thoroughOnly<ProtocolSpec>({ name: 'paxos', processes: 3, ballots: 2 }),
])('exchanging 0 and 1 changes nothing in %o', (spec) => {
  const { graph, reachable } = analyse(buildGraph(createProtocol(spec)));
  const { system } = graph;
  const getFlippedKey = (node: number): string => {
    const { stateIds, buffer } = getConfiguration(graph, node);
    const envelopes = buffer.map((id) => {
      const { p, message } = system.getEvent(id);
      const flipped = message!.replace(/[01]$/, (bit) => `${1 - Number(bit)}`);
      return system.internEvent({
        p,
        message: VALUE_MESSAGES[spec.name]!.test(message!) ? flipped : message,
      });
    });
    return encodeConfiguration({
      stateIds: stateIds.map((id, p) => system.internState(p, flipState(system.getState(id)))),
      buffer: envelopes.sort((a, b) => a - b),
    });
  };
  const twins = graph.keys.map((_, node) => graph.nodeByKey.get(getFlippedKey(node)) ?? -1);
  expect(twins).not.toContain(-1);
  expect(twins.findIndex((twin, node) => twins[twin] !== node)).toBe(-1);
  const flippedSets = [0, ONE, ZERO, BOTH];
  expect(twins.findIndex((twin, node) => reachable[twin] !== flippedSets[reachable[node]!])).toBe(
    -1,
  );
});

/** Exchanges 0 and 1 in both registers and in every field named `value`. */
function flipState({ input, output, data }: LocalState): LocalState {
  return {
    input: flip(input),
    output: output === null ? null : flip(output),
    data: JSON.parse(JSON.stringify(data, (key, value) => (key === 'value' ? flip(value) : value))),
  };
}

const flip = (value: Bit): Bit => (value === 0 ? 1 : 0);
