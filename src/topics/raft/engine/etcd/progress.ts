import type { Options, Progress } from './types.ts';

/** Whether flow control holds back appends to this follower. */
export const isPaused = ({ state, paused }: Progress): boolean =>
  state === 'StateSnapshot' || paused;

export const isInflightFull = ({ inflight }: Progress, { maxInflight }: Options): boolean =>
  inflight.length >= maxInflight;

function resetState(peer: Progress, state: Progress['state']): void {
  Object.assign(peer, { state, paused: false, pendingSnapshot: 0, inflight: [] });
}

/** Switches to one message at a time, until the match index is found. */
export function becomeProbe(peer: Progress): void {
  const { state, pendingSnapshot } = peer;
  resetState(peer, 'StateProbe');
  peer.next =
    state === 'StateSnapshot' ? Math.max(peer.match, pendingSnapshot) + 1 : peer.match + 1;
  peer.sentCommit = Math.min(peer.sentCommit, peer.next - 1);
}

/** Switches to pipelining: entries are sent without waiting for acknowledgements. */
export function becomeReplicate(peer: Progress): void {
  resetState(peer, 'StateReplicate');
  peer.next = peer.match + 1;
}

export function becomeSnapshot(peer: Progress, index: number): void {
  resetState(peer, 'StateSnapshot');
  Object.assign(peer, { pendingSnapshot: index, next: index + 1, sentCommit: index });
}

export function recordSentEntries(peer: Progress, count: number, options: Options): void {
  if (peer.state === 'StateProbe') {
    if (count > 0) peer.paused = true;
    return;
  }
  if (count > 0) {
    peer.next += count;
    peer.inflight.push(peer.next - 1);
  }
  peer.paused = isInflightFull(peer, options);
}

/** Records an acknowledgement of `index`. Returns false if it is outdated. */
export function maybeUpdate(peer: Progress, index: number): boolean {
  if (index <= peer.match) return false;
  peer.match = index;
  peer.next = Math.max(peer.next, index + 1);
  peer.paused = false;
  return true;
}

/**
 * Lowers `next` after a rejected append; the logs match up to `hint` at most. Returns false if the
 * rejection is stale.
 */
export function maybeDecrTo(peer: Progress, rejectedIndex: number, hint: number): boolean {
  if (peer.state === 'StateReplicate') {
    if (rejectedIndex <= peer.match) return false;
    peer.next = peer.match + 1;
  } else {
    if (peer.next - 1 !== rejectedIndex) return false;
    peer.next = Math.max(Math.min(rejectedIndex, hint + 1), peer.match + 1);
    peer.paused = false;
  }
  peer.sentCommit = Math.min(peer.sentCommit, peer.next - 1);
  return true;
}
