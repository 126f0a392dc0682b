import { expect, test } from 'vitest';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { disruptiveServerScenarios } from '../../scenarios/disruptive-server.ts';
import { type DisruptiveServerState, isLeader } from './disruptive-server.ts';

function getStates(id: string): readonly DisruptiveServerState[] {
  const scenario = disruptiveServerScenarios.find((one) => one.id === id)!;
  return computeFrames(scenario, createMainRun(scenario)).map(({ state }) => state);
}
const listLeaders = ({ nodes }: DisruptiveServerState) =>
  nodes.filter(isLeader).map(({ id }) => id);

/** Ongaro's dissertation, section 9.6. */
test('a reconnected server deposes the leader unless PreVote is on', () => {
  const plain = getStates('wanderer');
  expect(plain[6]!.nodes[2]!.term).toBe(4);
  expect(listLeaders(plain[7]!)).toEqual([1]);
  expect(listLeaders(plain[8]!)).toEqual([]);
  expect(listLeaders(plain.at(-1)!)).toEqual([2]);

  const withPreVote = getStates('pre-vote');
  expect(withPreVote.flatMap(({ nodes }) => nodes.map(({ term }) => term))).not.toContain(2);
  expect(withPreVote.every((state) => listLeaders(state)[0] === 1)).toBe(true);
});
