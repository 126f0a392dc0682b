import { expect, test } from 'vitest';
import { findViolation } from '#core/engine.ts';
import { drawUnit, seedRandom } from '#core/random.ts';
import { openTimeline } from '#core/timeline.ts';
import { raftVsPaxosScenarios } from '../../scenarios/raft-vs-paxos.ts';
import { raftVsPaxosEngine } from './engine.ts';
import { listChosenVotes } from './paxos-votes.ts';
import type { RaftVsPaxosState } from './types.ts';

const [A, C] = [0, 2];
const getFinalState = (id: string): RaftVsPaxosState => {
  const scenario = raftVsPaxosScenarios.find((each) => each.id === id)!;
  const { frames } = openTimeline(scenario).branches[0]!;
  // Every scripted action has an effect.
  expect(frames).toHaveLength(18);
  return frames.at(-1)!.state;
};
const writersAt = ({ raft }: RaftVsPaxosState, server: number) =>
  raft.servers[server]!.log.map(({ writer }) => writer);

test('after the same crash Raft has written over what Paxos keeps', () => {
  const state = getFinalState('same-crash-twice');
  expect(writersAt(state, C)).not.toContain(A);
  expect(listChosenVotes(state).map(({ term, value }) => [term, value])).toEqual([
    [3, A],
    [4, A],
  ]);
});

test('an entry of the leader’s own term preserves the old entry in Raft too', () => {
  const state = getFinalState('same-crash-own-entry');
  expect(writersAt(state, C)).toEqual([A, A]);
  expect(state.raft.termRecords[2]![A]!.leaderCommit).toBe(2);
});

test.each([true, false])(
  'Raft and Paxos states correspond on random runs (own entry: %s)',
  (ownEntry) => {
    let random = seedRandom(11);
    let electionCount = 0;
    for (let run = 0; run < 60; run += 1) {
      let state = raftVsPaxosEngine.init({ servers: 3, terms: 4, ownEntry }, 1);
      for (let stepCount = 0; stepCount < 40; stepCount += 1) {
        const enabled = raftVsPaxosEngine.enabled(state).filter(({ type }) => type !== 'crash');
        const [unit, next] = drawUnit(random);
        random = next;
        const action = enabled[Math.floor(unit * enabled.length)];
        if (!action) break;
        const step = raftVsPaxosEngine.step(state, action);
        state = step.state;
        expect(findViolation(raftVsPaxosEngine, state)).toBeNull();
        // Terms match promised ballots, and every Raft leader has proposed in Paxos.
        const { raft, paxos } = state;
        expect(paxos.maxBal.map((ballot) => ballot + 1)).toEqual(
          raft.servers.map(({ term }) => term),
        );
        const lead = step.events[0]!.raft.find((event) => event.kind === 'lead');
        if (!lead) continue;
        electionCount += 1;
        const proposal = { type: '2a', ballot: lead.term - 1 };
        expect(paxos.messages).toContainEqual(expect.objectContaining(proposal));
      }
    }
    expect(electionCount).toBeGreaterThan(50);
  },
);
