import { expect, test } from 'vitest';
import { findViolation } from '../../../../lab/engine.ts';
import { drawUnit, seedRandom } from '../../../../lab/random.ts';
import { openTimeline } from '../../../../lab/timeline.ts';
import { bothScenarios } from '../../both-scenarios.ts';
import { bothEngine } from './engine.ts';
import { chosenIn } from './paxos-board.ts';
import type { BothState } from './types.ts';

const [A, C] = [0, 2];
const endOf = (id: string): BothState => {
  const scenario = bothScenarios.find((each) => each.id === id)!;
  const { frames } = openTimeline(scenario).branches[0]!;
  // Each step of the story does something.
  expect(frames).toHaveLength(18);
  return frames.at(-1)!.state;
};
const writersAt = ({ raft }: BothState, server: number) =>
  raft.servers[server]!.log.map(({ writer }) => writer);

test('after the same crash Raft has written over what Paxos keeps', () => {
  const state = endOf('same-crash-twice');
  expect(writersAt(state, C)).not.toContain(A);
  expect(chosenIn(state).map(({ term, value }) => [term, value])).toEqual([
    [3, A],
    [4, A],
  ]);
});

test('an entry of the leader’s own term on top saves it in Raft too', () => {
  const state = endOf('same-crash-own-entry');
  expect(writersAt(state, C)).toEqual([A, A]);
  expect(state.raft.candidacies[2]![A]!.told).toBe(2);
});

test.each([true, false])('on random runs the boards correspond (own entry: %s)', (ownEntry) => {
  let random = seedRandom(11);
  let led = 0;
  for (let run = 0; run < 60; run += 1) {
    let state = bothEngine.init({ servers: 3, terms: 4, ownEntry }, 1);
    for (let taken = 0; taken < 40; taken += 1) {
      const enabled = bothEngine.enabled(state).filter(({ type }) => type !== 'crash');
      const [unit, next] = drawUnit(random);
      random = next;
      const action = enabled[Math.floor(unit * enabled.length)];
      if (!action) break;
      const step = bothEngine.step(state, action);
      state = step.state;
      expect(findViolation(bothEngine, state)).toBeNull();
      // A term is the same wall on both boards, and whoever leads in Raft has proposed in Paxos.
      const { raft, paxos } = state;
      expect(paxos.maxBal.map((ballot) => ballot + 1)).toEqual(
        raft.servers.map(({ term }) => term),
      );
      const lead = step.events[0]!.raft.find((event) => event.kind === 'lead');
      if (!lead) continue;
      led += 1;
      const proposal = { type: '2a', ballot: lead.term - 1 };
      expect(paxos.messages).toContainEqual(expect.objectContaining(proposal));
    }
  }
  expect(led).toBeGreaterThan(50);
});
