import type { Step } from '#core/engine.ts';
import { countServers } from '../derived.ts';
import { formatIndexRange, formatServer, formatServers, joinNames } from '../format.ts';
import { NONE } from '../types.ts';
import { findSplitTerm } from './election.ts';
import { getLateVoteReason, hasSteppedDown, isReachable, needsTimeout } from './facts.ts';
import { countReplicas } from './replication.ts';
import { findObstacle, getQuorum, getServer, listCommands, listPeers } from './state.ts';
import type {
  AppendEntries,
  AppendReply,
  DeliveryEvent,
  Message,
  NetworkEvent,
  NetworkState,
} from './types.ts';

const SPLIT_VOTE = 'The vote is split: no candidate can get a majority.';

/** Returns “x=1 and x=2”, or “5 entries” for a long list. */
const formatCommands = (commands: readonly string[]): string =>
  commands.length > 3 || new Set(commands).size < commands.length
    ? `${commands.length} entries`
    : joinNames(commands.map((command) => (command === 'no-op' ? 'the no-op' : command)));

/** Lists the commands that a delivery removed from the receiver's log, and those that it added. */
export function diffLog(
  state: NetworkState,
  { server, before }: DeliveryEvent,
): { readonly truncated: readonly string[]; readonly appended: readonly string[] } {
  const { log } = getServer(state, server);
  const firstChange = before.log.findIndex((entry, i) => entry !== log[i]);
  const kept = firstChange < 0 ? before.log.length : firstChange;
  return {
    truncated: listCommands(state, before.log, kept),
    appended: listCommands(state, log, kept),
  };
}

export const isTruncation = ({
  state,
  events: [event],
}: Step<NetworkState, NetworkEvent>): boolean =>
  event?.kind === 'deliver' && diffLog(state, event).truncated.length > 0;

function describeAccepted(state: NetworkState, event: DeliveryEvent): string {
  const { server, message, before } = event;
  const [name, leader] = [formatServer(server), formatServer(message.from)];
  const { truncated, appended } = diffLog(state, event);
  const { commit } = getServer(state, server);
  const { prevIndex, lastIndex } = message as Message<AppendEntries>;
  const subject = hasSteppedDown(state, event) ? `${name}, now a follower,` : name;
  if (truncated.length > 0) {
    const rest =
      appended.length > 0
        ? `and appends ${formatCommands(appended)} from ${leader}`
        : `because ${leader}’s request ended earlier`;
    return `${subject} truncates ${formatCommands(truncated)} from its log, ${rest}.`;
  }
  if (appended.length > 0) {
    return `${subject} appends ${formatCommands(appended)} to its log and replies to ${leader} with success.`;
  }
  if (hasSteppedDown(state, event)) {
    return `${name} learns that ${leader} is the leader of term ${message.term}, and becomes a follower.`;
  }
  if (commit === before.commit && lastIndex > prevIndex) {
    return `${name} already has the entries that ${leader} sent, and replies with success.`;
  }
  return commit > before.commit
    ? `${name} learns from ${leader} that ${formatIndexRange(before.commit + 1, commit)} ${commit > before.commit + 1 ? 'are' : 'is'} committed, and updates its state machine.`
    : `${name} receives a heartbeat from leader ${leader}, resets its election timer and replies.`;
}

function describeVote(state: NetworkState, { server, message, before }: DeliveryEvent): string {
  const [name, candidate] = [formatServer(server), formatServer(message.from)];
  const votes = `votes for ${candidate} in term ${message.term}`;
  if (findSplitTerm(state) === message.term) return `${name} ${votes}. ${SPLIT_VOTE}`;
  if (before.role === 'leader') return `${name} steps down as leader and ${votes}.`;
  return before.log.length > 0 && state.config.broken === null
    ? `${candidate}’s log is at least as up to date as ${name}’s, so ${name} ${votes}.`
    : `${name} ${votes}, and restarts its own election timer.`;
}

function describeLateVote(event: DeliveryEvent): string {
  const [name, reply] = [
    formatServer(event.server),
    `${formatServer(event.message.from)}’s vote reply`,
  ];
  switch (getLateVoteReason(event)) {
    case 'old-term':
      return `${reply} has the old term ${event.message.term}, so ${name} ignores it.`;
    case 'won':
      return `${reply} arrives after the election has been decided, so ${name} ignores it.`;
    case 'gave-up':
      return `${name} is no longer a candidate, so it ignores ${reply}.`;
  }
}

function describeMismatch({ server, message, before }: DeliveryEvent): string {
  const { prevIndex, from } = message as Message<AppendEntries>;
  const [name, leader] = [formatServer(server), formatServer(from)];
  const reason =
    before.log.length < prevIndex
      ? `${name} has no entry at index ${prevIndex}`
      : `their entries at index ${prevIndex} have different terms`;
  return `${name} rejects ${leader}’s AppendEntries, because ${reason}.`;
}

function describeAcknowledged(state: NetworkState, { server, message }: DeliveryEvent): string {
  const { lastIndex, from } = message as Message<AppendReply>;
  const [name, follower] = [formatServer(server), formatServer(from)];
  if (lastIndex === 0) return `${name} receives ${follower}’s acknowledgement of the heartbeat.`;
  const stores = `${name} learns that ${follower} stores the log up to index ${lastIndex}`;
  if (lastIndex <= getServer(state, server).commit)
    return `${stores}. That index is already committed.`;
  return `${stores}. That makes ${countReplicas(state, server, lastIndex)} of the ${getQuorum(state)} copies needed.`;
}

function describeCommit(state: NetworkState, { server, before }: DeliveryEvent): string {
  const { log, commit } = getServer(state, server);
  const commands = listCommands(state, log, before.commit, commit);
  const isClientWaiting = log[commit - 1]!.term === before.term && commands.at(-1) !== 'no-op';
  const stores = `${countReplicas(state, server, commit)} of ${state.hosts.length} servers have confirmed index ${commit}`;
  const reply = isClientWaiting ? ' and replies to the client' : '';
  const what = commands.length > 1 ? 'its log up to that index' : formatCommands(commands);
  return `${stores}, so ${formatServer(server)} commits ${what}${reply}.`;
}

function describeDelivery(state: NetworkState, event: DeliveryEvent): string {
  const { server, message, before } = event;
  const [name, sender] = [formatServer(server), formatServer(message.from)];
  const { term } = message;
  const votes = countServers(state.hosts[server]!.votes);
  switch (event.outcome) {
    case 'old-term':
      return `${name} rejects ${sender}’s ${message.kind}, because term ${term} is older than ${name}’s term ${before.term}.`;
    case 'newer-term':
      return `${sender}’s reply has the newer term ${term}, so ${name} adopts that term as a follower.`;
    case 'late':
      return message.kind === 'RequestVote reply'
        ? describeLateVote(event)
        : `${name} ignores ${sender}’s reply, because it answers an outdated request.`;
    case 'granted':
      return describeVote(state, event);
    case 'already-voted':
      return `${name} rejects ${sender}’s RequestVote: ${name} has already voted for ${before.vote === server ? 'itself' : formatServer(before.vote)} in term ${before.term}.`;
    case 'log-behind':
      return `${name} rejects ${sender}’s RequestVote, because ${sender}’s log is ${state.config.broken === 'longest-log-wins' ? 'shorter' : 'less up to date'} than ${name}’s.`;
    case 'counted':
      return `${name} receives ${sender}’s vote, and has ${votes} of the ${getQuorum(state)} votes needed.`;
    case 'denied':
      return `${name} receives ${sender}’s rejection, and still has ${votes} of the ${getQuorum(state)} votes needed.`;
    case 'elected': {
      const hasNoOp = getServer(state, server).log.length > before.log.length;
      return `With ${votes} of ${state.hosts.length} votes, ${name} becomes leader of term ${term} and ${hasNoOp ? 'appends a no-op (empty) entry' : 'sends heartbeats'}.`;
    }
    case 'accepted':
      return describeAccepted(state, event);
    case 'mismatch':
      return describeMismatch(event);
    case 'rival-leader':
      return `${name} ignores ${sender}’s AppendEntries, because ${name} is a leader too.`;
    case 'acknowledged':
      return describeAcknowledged(state, event);
    case 'committed':
      return describeCommit(state, event);
    case 'retry':
      return `${sender} rejected the AppendEntries, so ${name} retries with one more entry, starting at index ${state.hosts[server]!.nextIndex[message.from]}.`;
  }
}

function describeCrash(state: NetworkState, event: NetworkEvent & { kind: 'crash' }): string {
  const { server, before } = event;
  const name = formatServer(server);
  const { log, vote } = getServer(state, server);
  if (log.length < before.log.length) {
    return `${name} crashes and loses its last entry, which was not yet on disk.`;
  }
  if (vote === NONE && before.vote !== NONE) {
    return `${name} crashes and forgets its vote, which was not on disk.`;
  }
  const crashes = `${before.role === 'leader' ? `The leader ${name}` : name} crashes.`;
  return before.role === 'leader' && needsTimeout(state)
    ? `${crashes} A follower must time out and win an election to replace it.`
    : `${crashes} Its term, vote and log remain on its disk.`;
}

function describeDrop(state: NetworkState, message: Message): string {
  const to = formatServer(message.to);
  const lost = `${formatServer(message.from)}’s ${message.kind} to ${to} is lost`;
  const obstacle = findObstacle(state, message);
  if (obstacle === 'crash') return `${lost}, because ${to} has crashed.`;
  return obstacle ? `${lost} in the partition.` : `${lost} in the network.`;
}

function describePartition(state: NetworkState): string {
  const side = (isPartitioned: boolean): string =>
    formatServers(
      [...state.hosts.keys()].filter((s) => state.hosts[s]!.isPartitioned === isPartitioned),
    );
  return `A network partition separates ${side(true)} from ${side(false)}. Messages cannot cross it.`;
}

export function formatCaption(state: NetworkState, [event]: readonly NetworkEvent[]): string {
  if (!event) {
    return state.hasTimers
      ? 'All servers start as followers. The first whose election timer expires will start an election.'
      : 'All servers start as followers, so there is no leader. An election starts when a server times out.';
  }
  const name = 'server' in event ? formatServer(event.server) : '';
  switch (event.kind) {
    case 'deliver':
      return describeDelivery(state, event);
    case 'drop':
      return describeDrop(state, event.message);
    case 'timeout':
      if (findSplitTerm(state) !== null)
        return `${name} times out and votes for itself. ${SPLIT_VOTE}`;
      return `${name} times out and becomes a candidate for term ${getServer(state, event.server).term}. ${name} votes for itself and sends RequestVote.`;
    case 'resend':
      return `Candidate ${name} sends RequestVote again to the servers that have not replied.`;
    case 'write':
      return `A client sends x=${state.writes.length}. Leader ${name} appends the write at index ${getServer(state, event.server).log.length} and sends AppendEntries to the followers.`;
    case 'heartbeat':
      return `Leader ${name} sends a heartbeat to ${formatServers(listPeers(state, event.server))}, with its commit index and any unacknowledged entries.`;
    case 'crash':
      return describeCrash(state, event);
    case 'restart':
      return `${name} restarts as a follower, with the state from its disk.`;
    case 'partition':
      return describePartition(state);
    case 'reconnect':
      return isReachable(state, event.server)
        ? `${name} is reconnected, so messages can reach it again.`
        : `${name} is reconnected, but receives no messages until it restarts.`;
    case 'recover':
      return 'All servers are running and connected again.';
    case 'timers':
      return state.hasTimers
        ? 'Timers now start elections and heartbeats. Press Play to let the cluster run.'
        : 'The clock is stopped. You decide when servers time out and messages arrive.';
    case 'align':
      return 'All election timers are set to expire at the same time, which can split the vote.';
    case 'spread':
      return 'The election timers are set to expire one after the other, which makes a split vote unlikely.';
  }
}
