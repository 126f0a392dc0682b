import {
  findConflictByTerm,
  getLastEntryId,
  isUpToDate,
  sliceEntries,
  termAt,
  truncateAfter,
  truncateAndAppend,
} from './log.ts';
import { listVoters } from './members.ts';
import {
  advanceCommit,
  appendEntries,
  becomeCandidate,
  becomeFollower,
  becomeLeader,
  becomePreCandidate,
  broadcastAppend,
  ELECTION_TICKS,
  initProgress,
  listPeers,
  mayChangeMembers,
  NONE,
  send,
  sendAppend,
} from './node.ts';
import { becomeProbe, becomeReplicate, maybeDecrTo, maybeUpdate } from './progress.ts';
import { jointResult, type VoteResult, voteResult } from './quorum.ts';
import type { Message, Node, Progress } from './types.ts';

/** Processes a remote or local message, mutating the node. Returns etcd’s error text, or `null`. */
export function step(node: Node, received: Message): string | null {
  if (received.term > node.term) {
    if (!handleNewerTerm(node, received)) return null;
  } else if (received.term > 0 && received.term < node.term) {
    handleStaleTerm(node, received);
    return null;
  }
  switch (received.type) {
    case 'MsgHup':
      maybeCampaign(node, node.options.preVote ? 'pre-election' : 'election');
      return null;
    case 'MsgVote':
    case 'MsgPreVote':
      handleVoteRequest(node, received);
      return null;
    default:
      if (node.role === 'StateLeader') return stepLeader(node, received);
      return node.role === 'StateFollower'
        ? stepFollower(node, received)
        : stepCandidate(node, received);
  }
}

/**
 * Returns false if the message is ignored: with CheckQuorum, a node with a live leader drops vote
 * requests.
 */
function handleNewerTerm(node: Node, { type, term, from, reject, transfer }: Message): boolean {
  const isVoteRequest = type === 'MsgVote' || type === 'MsgPreVote';
  const inLease =
    node.options.checkQuorum && node.lead !== NONE && node.electionElapsed < ELECTION_TICKS;
  if (isVoteRequest && inLease && !transfer) return false;
  // PreVote messages carry a prospective term, which is not adopted.
  if (type === 'MsgPreVote' || (type === 'MsgPreVoteResp' && !reject)) return true;
  const isFromLeader = type === 'MsgApp' || type === 'MsgHeartbeat' || type === 'MsgSnap';
  becomeFollower(node, term, isFromLeader ? from : NONE);
  return true;
}

/**
 * Replies to a message of an older term, so that its sender gets the newer term even without an
 * election.
 */
function handleStaleTerm(node: Node, { type, from }: Message): void {
  const { checkQuorum, preVote } = node.options;
  if ((checkQuorum || preVote) && (type === 'MsgHeartbeat' || type === 'MsgApp')) {
    send(node, 'MsgAppResp', { to: from });
  } else if (type === 'MsgPreVote') send(node, 'MsgPreVoteResp', { to: from, reject: true });
}

export function maybeCampaign(node: Node, kind: 'pre-election' | 'election' | 'transfer'): void {
  const own = node.progress[node.id];
  if (node.role === 'StateLeader' || !own || own.learner || node.snapshot) return;
  if (sliceEntries(node.log, node.applied + 1, node.commit).some(({ change }) => change)) return;
  campaign(node, kind);
}

function campaign(node: Node, kind: 'pre-election' | 'election' | 'transfer'): void {
  const pre = kind === 'pre-election';
  if (pre) becomePreCandidate(node);
  else becomeCandidate(node);
  const term = pre ? node.term + 1 : node.term;
  const { term: logTerm, index } = getLastEntryId(node.log);
  for (const to of listVoters(node.members)) {
    if (to === node.id) send(node, pre ? 'MsgPreVoteResp' : 'MsgVoteResp', { to, term });
    else {
      const transfer = kind === 'transfer';
      send(node, pre ? 'MsgPreVote' : 'MsgVote', { to, term, logTerm, index, transfer });
    }
  }
}

function handleVoteRequest(node: Node, { type, from, term, logTerm, index }: Message): void {
  const pre = type === 'MsgPreVote';
  const canVote =
    node.vote === from || (node.vote === NONE && node.lead === NONE) || (pre && term > node.term);
  const replyType = pre ? 'MsgPreVoteResp' : 'MsgVoteResp';
  if (
    !canVote ||
    !isUpToDate({ term: logTerm, index }, getLastEntryId(node.log), node.options.broken)
  ) {
    send(node, replyType, { to: from, reject: true });
    return;
  }
  send(node, replyType, { to: from, term });
  if (!pre) Object.assign(node, { electionElapsed: 0, vote: from });
}

function tallyVotes(node: Node, votes: (id: number) => boolean | undefined): VoteResult {
  const { voters, outgoing } = node.members;
  return jointResult(voteResult(voters, votes), voteResult(outgoing, votes));
}

const DROPPED = 'raft proposal dropped';

function stepCandidate(node: Node, received: Message): string | null {
  const { type, from, reject } = received;
  if (type === 'MsgProp') return DROPPED;
  if (type === 'MsgApp' || type === 'MsgHeartbeat' || type === 'MsgSnap') {
    becomeFollower(node, received.term, from);
    return stepFollower(node, received);
  }
  const pre = node.role === 'StatePreCandidate';
  if (type !== (pre ? 'MsgPreVoteResp' : 'MsgVoteResp')) return null;
  node.votes[from] ??= !reject;
  const result = tallyVotes(node, (id) => node.votes[id]);
  if (result === 'VoteLost') becomeFollower(node, node.term, NONE);
  if (result !== 'VoteWon') return null;
  if (pre) campaign(node, 'election');
  else {
    becomeLeader(node);
    broadcastAppend(node);
  }
  return null;
}

function stepFollower(node: Node, received: Message): string | null {
  const { type, from } = received;
  switch (type) {
    case 'MsgProp':
      if (node.lead === NONE) return DROPPED;
      send(node, type, { to: node.lead, entries: received.entries });
      return null;
    case 'MsgTransferLeader':
      if (node.lead !== NONE) send(node, type, { from, to: node.lead });
      return null;
    case 'MsgApp':
    case 'MsgHeartbeat':
    case 'MsgSnap':
      Object.assign(node, { electionElapsed: 0, lead: from });
      if (type === 'MsgApp') handleAppendEntries(node, received);
      else if (type === 'MsgSnap') handleSnapshot(node, received);
      else {
        node.commit = Math.max(node.commit, received.commit);
        send(node, 'MsgHeartbeatResp', { to: from });
      }
      return null;
    case 'MsgForgetLeader':
      if (!node.options.leaseReads) node.lead = NONE;
      return null;
    case 'MsgTimeoutNow':
      maybeCampaign(node, 'transfer');
      return null;
    default:
      return null;
  }
}

function handleAppendEntries(node: Node, received: Message): void {
  const { from: to, index, logTerm, entries, commit } = received;
  const { broken } = node.options;
  const { index: end } = getLastEntryId(node.log);
  if (index < node.commit) {
    send(node, 'MsgAppResp', { to, index: node.commit });
    return;
  }
  const matchesPrev =
    broken === 'skip-previous-entry' ? index <= end : termAt(node.log, index) === logTerm;
  if (!matchesPrev) {
    const matchHint = findConflictByTerm(node.log, Math.min(index, end), logTerm);
    send(node, 'MsgAppResp', {
      to,
      index,
      reject: true,
      rejectHint: matchHint.index,
      logTerm: matchHint.term,
    });
    return;
  }
  const last = index + entries.length;
  const mismatch = entries.findIndex((entry) => termAt(node.log, entry.index) !== entry.term);
  if (mismatch >= 0) truncateAndAppend(node, entries.slice(mismatch));
  else if (broken === 'cut-every-time') truncateAfter(node, last);
  const compared = broken === 'believe-commit-index' ? getLastEntryId(node.log).index : last;
  node.commit = Math.max(node.commit, Math.min(commit, compared));
  send(node, 'MsgAppResp', { to, index: last });
}

function handleSnapshot(node: Node, { from: to, snapshot }: Message): void {
  const { term, index, members } = snapshot!;
  const { voters, outgoing, learners } = members;
  const isMember = [...voters, ...outgoing, ...learners].includes(node.id);
  if (index > node.commit && isMember) {
    node.commit = index;
    if (termAt(node.log, index) !== term) {
      const log = { base: { term, index }, entries: [] };
      Object.assign(node, { log, stableIndex: index, snapshot, members });
      node.progress = initProgress(members, index);
    }
  }
  send(node, 'MsgAppResp', { to, index: node.commit });
}

function stepLeader(node: Node, received: Message): string | null {
  const { type, from } = received;
  if (type === 'MsgProp') return propose(node, received);
  if (type === 'MsgBeat') {
    for (const to of listPeers(node)) sendHeartbeat(node, to);
    return null;
  }
  if (type === 'MsgCheckQuorum') {
    const active = (id: number) => {
      const peer = node.progress[id];
      return peer && !peer.learner ? peer.active : undefined;
    };
    if (tallyVotes(node, active) !== 'VoteWon') becomeFollower(node, node.term, NONE);
    for (const id of listPeers(node)) node.progress[id]!.active = false;
    return null;
  }
  const peer = node.progress[from];
  if (peer) handlePeerMessage(node, peer, received);
  return null;
}

function propose(node: Node, { entries }: Message): string | null {
  if (!node.progress[node.id] || node.leadTransferee !== NONE) return DROPPED;
  const { index } = getLastEntryId(node.log);
  const accepted = entries.map((entry, i) => {
    if (!entry.change) return entry;
    if (!mayChangeMembers(node, entry.change)) {
      return { type: 'EntryNormal', data: '', change: null } as const;
    }
    node.pendingConfIndex = index + i + 1;
    return entry;
  });
  appendEntries(node, accepted);
  broadcastAppend(node);
  return null;
}

/** Sends a heartbeat whose commit index is capped at the follower’s match index. */
function sendHeartbeat(node: Node, to: number): void {
  const peer = node.progress[to]!;
  const commit = Math.min(peer.match, node.commit);
  send(node, 'MsgHeartbeat', { to, commit });
  peer.sentCommit = commit;
}

function handlePeerMessage(node: Node, peer: Progress, received: Message): void {
  const { type, from, reject } = received;
  switch (type) {
    case 'MsgAppResp':
      peer.active = true;
      if (reject) handleAppendRejection(node, peer, received);
      else handleAppendAck(node, peer, received);
      return;
    case 'MsgHeartbeatResp':
      Object.assign(peer, { active: true, paused: false });
      if (peer.match < getLastEntryId(node.log).index || peer.state === 'StateProbe') {
        sendAppend(node, from, true);
      }
      return;
    case 'MsgUnreachable':
      if (peer.state === 'StateReplicate') becomeProbe(peer);
      return;
    case 'MsgTransferLeader':
      transferLeadership(node, peer, from);
  }
}

/**
 * `logTerm` is the follower’s term at `rejectHint`, so the leader skips all later terms at once.
 */
function handleAppendRejection(
  node: Node,
  peer: Progress,
  { from, index, rejectHint, logTerm }: Message,
): void {
  const matchHint =
    logTerm > 0 ? findConflictByTerm(node.log, rejectHint, logTerm).index : rejectHint;
  if (!maybeDecrTo(peer, index, matchHint)) return;
  if (peer.state === 'StateReplicate') becomeProbe(peer);
  sendAppend(node, from, true);
}

function handleAppendAck(node: Node, peer: Progress, { from, index }: Message): void {
  const hasAdvanced = maybeUpdate(peer, index);
  if (!hasAdvanced && !(peer.match === index && peer.state === 'StateProbe')) return;
  if (peer.state === 'StateProbe') becomeReplicate(peer);
  else if (peer.state === 'StateReplicate') {
    peer.inflight = peer.inflight.filter((last) => last > index);
  } else if (peer.match >= node.log.base.index) {
    becomeProbe(peer);
    becomeReplicate(peer);
  }
  const behind = node.commit > peer.sentCommit && peer.sentCommit < peer.next - 1;
  if (advanceCommit(node)) broadcastAppend(node);
  else if (from !== node.id && behind) sendAppend(node, from, true);
  if (from === node.id) return;
  while (sendAppend(node, from, false));
  if (from === node.leadTransferee && peer.match === getLastEntryId(node.log).index) {
    send(node, 'MsgTimeoutNow', { to: from });
  }
}

function transferLeadership(node: Node, peer: Progress, to: number): void {
  if (peer.learner || to === node.leadTransferee || to === node.id) return;
  Object.assign(node, { electionElapsed: 0, leadTransferee: to });
  if (peer.match === getLastEntryId(node.log).index) send(node, 'MsgTimeoutNow', { to });
  else sendAppend(node, to, true);
}
