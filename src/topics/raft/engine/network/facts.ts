import { getLastEntry, isUpToDate } from '../derived.ts';
import { findObstacle, getQuorum, getServer, listReachable } from './state.ts';
import type { DeliveryEvent, NetworkState } from './types.ts';

/** The facts that captions, hints and refusals state about a run. */

export const NO_MAJORITY = 'No majority of the servers can communicate. Restart or reconnect some.';

/** Whether a server runs on the main side of the network. */
export const isReachable = ({ hosts }: NetworkState, server: number): boolean =>
  !hosts[server]!.isCrashed && !hosts[server]!.isPartitioned;

/** Whether a server runs, and forms a majority with the servers that it reaches. */
export const reachesMajority = (state: NetworkState, server: number): boolean =>
  !state.hosts[server]!.isCrashed && listReachable(state, server).length + 1 >= getQuorum(state);

/** Whether one side of the partition has a running majority, without which no election can succeed. */
export const canElect = (state: NetworkState): boolean =>
  state.hosts.some((_, server) => reachesMajority(state, server));

/** Whether the cluster can get a leader, but only after a follower's timeout. */
export const needsTimeout = (state: NetworkState): boolean =>
  canElect(state) && state.raft.servers.every(({ role }) => role === 'follower');

/** Finds a server that a leader reaches, and whose term is newer than the leader's. */
export const findNewerTerm = (state: NetworkState, leader: number): number | undefined =>
  listReachable(state, leader).find(
    (peer) => getServer(state, peer).term > getServer(state, leader).term,
  );

/** Whether a majority has voted for a candidate of the newest term, or would on its request. */
export function canCollectVotes(state: NetworkState, from: number): boolean {
  const { term, log } = getServer(state, from);
  const voters = state.raft.servers.filter((voter, to) =>
    voter.term === term && voter.vote >= 0
      ? voter.vote === from
      : !findObstacle(state, { from, to }) &&
        isUpToDate(getLastEntry(log), getLastEntry(voter.log), state.config.broken),
  );
  return voters.length >= getQuorum(state);
}

/** Returns why a vote reply is ignored: its term is over, or its receiver has won or has given up. */
export function getLateVoteReason({
  message,
  before,
}: DeliveryEvent): 'old-term' | 'won' | 'gave-up' {
  if (message.term < before.term) return 'old-term';
  return before.role === 'leader' ? 'won' : 'gave-up';
}

/** Whether a delivery has turned a candidate or a leader into a follower. */
export const hasSteppedDown = (state: NetworkState, { server, before }: DeliveryEvent): boolean =>
  before.role !== 'follower' && getServer(state, server).role === 'follower';
