import { crdtFacts } from './crdt.ts';
import { flpFacts } from './flp.ts';
import { isolationFacts } from './isolation.ts';
import { lsmFacts } from './lsm.ts';
import { natFacts } from './nat.ts';
import { paxosFacts } from './paxos.ts';
import { raftFacts } from './raft.ts';

/**
 * Projections of a state that outlive its type, by topic: texts, votes, files, packets. Recorded
 * links are compared by these, so that a renamed field or a reworded caption changes nothing.
 */
export const FACTS: Readonly<Record<string, (state: never) => unknown>> = {
  crdt: crdtFacts,
  flp: flpFacts,
  isolation: isolationFacts,
  lsm: lsmFacts,
  nat: natFacts,
  paxos: paxosFacts,
  raft: raftFacts,
};
