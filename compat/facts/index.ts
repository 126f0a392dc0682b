import type { AnyScenario } from '#core/engine.ts';
import { crdtFacts } from './crdt.ts';
import { flpFacts } from './flp.ts';
import { isolationFacts } from './isolation.ts';
import { lsmFacts } from './lsm.ts';
import { natFacts } from './nat.ts';
import { onceFacts } from './once.ts';
import { overloadFacts } from './overload.ts';
import { paxosFacts } from './paxos.ts';
import { PIECE_FACTS } from './pieces.ts';
import { plugFacts } from './plug.ts';
import { raftFacts } from './raft.ts';

/**
 * Projections of a state that outlive its type, by topic: texts, votes, files, packets. Recorded
 * links are compared by these, so that a renamed field or a reworded caption changes nothing.
 */
const FACTS: Readonly<Record<string, (state: never) => unknown>> = {
  crdt: crdtFacts,
  flp: flpFacts,
  isolation: isolationFacts,
  lsm: lsmFacts,
  nat: natFacts,
  once: onceFacts,
  overload: overloadFacts,
  paxos: paxosFacts,
  plug: plugFacts,
  raft: raftFacts,
};

/** Projects a state of a scenario to JSON data. Throws if its topic or piece has no projection. */
export function projectState(topic: string, scenario: AnyScenario, state: unknown): unknown {
  // A piece's only figure has the piece's ID.
  const project = topic === 'pieces' ? PIECE_FACTS[scenario.figures[0]!] : FACTS[topic];
  if (!project) throw new Error(`${topic}/${scenario.id} has no projection in compat/facts/.`);
  return JSON.parse(JSON.stringify(project(state as never)));
}
