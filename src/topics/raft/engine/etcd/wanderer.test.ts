import { expect, test } from 'vitest';
import { computeFrames, createMainRun } from '../../../../lab/timeline.ts';
import { wandererScenarios } from '../../wanderer-scenarios.ts';
import { leads, type WandererState } from './wanderer.ts';

function played(id: string): readonly WandererState[] {
  const scenario = wandererScenarios.find((one) => one.id === id)!;
  return computeFrames(scenario, createMainRun(scenario)).map(({ state }) => state);
}
const leadersOf = ({ nodes }: WandererState) => nodes.filter(leads).map(({ id }) => id);

/** Ongaro's dissertation, section 9.6. */
test('a server that was cut off unseats the leader, unless it asks first', () => {
  const plain = played('wanderer');
  expect(plain[6]!.nodes[2]!.term).toBe(4);
  expect(leadersOf(plain[7]!)).toEqual([1]);
  expect(leadersOf(plain[8]!)).toEqual([]);
  expect(leadersOf(plain.at(-1)!)).toEqual([2]);

  const asking = played('pre-vote');
  expect(asking.flatMap(({ nodes }) => nodes.map(({ term }) => term))).not.toContain(2);
  expect(asking.every((state) => leadersOf(state)[0] === 1)).toBe(true);
});
