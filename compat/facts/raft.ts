import type { DisruptiveServerState } from '#topics/raft/engine/etcd/disruptive-server.ts';
import type { RecordingState } from '#topics/raft/engine/etcd/recording-engine.ts';
import type { ReadState } from '#topics/raft/engine/lease/read.ts';
import type { NetworkState } from '#topics/raft/engine/network/types.ts';
import type { RaftVsPaxosState } from '#topics/raft/engine/raft-vs-paxos/types.ts';
import type { ClusterState } from '#topics/raft/engine/status/engine.ts';
import type { TuningState } from '#topics/raft/engine/tuning/engine.ts';
import type { RaftState } from '#topics/raft/engine/types.ts';

type State =
  | RaftState
  | NetworkState
  | RaftVsPaxosState
  | RecordingState
  | DisruptiveServerState
  | ReadState
  | ClusterState
  | TuningState;

const serverFacts = ({ term, role, log, commit }: RaftState['servers'][number]) =>
  `${role} in term ${term}, log ${log.map((entry) => entry.term).join(' ')}, committed ${commit}`;

export function raftFacts(state: State): unknown {
  if ('servers' in state) return { servers: state.servers.map(serverFacts) };
  if ('hosts' in state) {
    const { raft, hosts, messages, writes, now } = state;
    return {
      servers: raft.servers.map(serverFacts),
      crashed: hosts.flatMap(({ isCrashed }, server) => (isCrashed ? [server] : [])),
      partitioned: hosts.flatMap(({ isPartitioned }, server) => (isPartitioned ? [server] : [])),
      messages: messages.map(({ from, to, kind }) => `${from}-${to} ${kind}`).join(),
      writes: writes.length,
      now,
    };
  }
  if ('raft' in state) {
    const { raft, paxos, crashed } = state;
    return { raft: raft.servers.map(serverFacts), paxos: paxos.maxVal, crashed };
  }
  if ('run' in state) {
    return { run: state.run.name, at: state.stepIndex, compared: state.run.compared };
  }
  if ('nodes' in state) {
    return {
      servers: state.nodes.map(({ term, role, commit }) => `${role} ${term} ${commit}`),
      disconnected: state.disconnected,
    };
  }
  if ('lease' in state) {
    return { now: state.lease.now, rival: state.lease.rival, answer: state.answer };
  }
  if ('findings' in state) {
    return { findings: state.findings.map(({ id }) => id), shown: state.shownCount };
  }
  return { phase: state.phase, ...state.tuning };
}
