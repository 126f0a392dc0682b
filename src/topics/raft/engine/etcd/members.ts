import type { ConfChange, ConfChangeSingle, ConfState, Progress } from './types.ts';

export const NO_MEMBERS: ConfState = {
  voters: [],
  outgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
};

/** Membership, and replication progress by member ID. */
export interface ProgressTracker {
  readonly members: ConfState;
  readonly progress: Readonly<Record<number, Progress>>;
}

/** Error for an invalid configuration change; the message is etcd’s. */
export class RefusedConfChange extends Error {
  override readonly name = 'RefusedConfChange';
}

export const isJoint = ({ outgoing }: ConfState): boolean => outgoing.length > 0;

const sorted = (ids: readonly number[]) => ids.toSorted((a, b) => a - b);
const withId = (ids: readonly number[], id: number) => sorted([...new Set([...ids, id])]);
const without = (ids: readonly number[], id: number) => ids.filter((other) => other !== id);

export const listVoters = ({ voters, outgoing }: ConfState): readonly number[] =>
  sorted([...new Set([...voters, ...outgoing])]);

/** Creates the progress of a member that has not been probed yet. */
export function newProgress(lastIndex: number, learner: boolean): Progress {
  return {
    state: 'StateProbe',
    match: 0,
    next: Math.max(lastIndex, 1),
    sentCommit: 0,
    learner,
    paused: false,
    pendingSnapshot: 0,
    active: true,
    inflight: [],
  };
}

/** Applies a change as a simple one, or by entering or leaving a joint configuration. */
export function applyConfChange(
  tracker: ProgressTracker,
  { changes, transition }: ConfChange,
  lastIndex: number,
): ProgressTracker {
  if (transition === 'auto' && changes.length === 0) return leaveJoint(tracker);
  return transition !== 'auto' || changes.length > 1
    ? enterJoint(tracker, changes, transition !== 'explicit', lastIndex)
    : applySimpleChange(tracker, changes, lastIndex);
}

/** Changes at most one voter, so that any old majority overlaps any new one. */
export function applySimpleChange(
  before: ProgressTracker,
  changes: readonly ConfChangeSingle[],
  lastIndex: number,
): ProgressTracker {
  if (isJoint(before.members)) {
    throw new RefusedConfChange("can't apply simple config change in joint config");
  }
  const after = applyChanges(before, changes, lastIndex);
  const [old, now] = [before.members.voters, after.members.voters];
  const differ = [
    ...old.filter((id) => !now.includes(id)),
    ...now.filter((id) => !old.includes(id)),
  ];
  if (differ.length > 1) {
    throw new RefusedConfChange('more than one voter changed without entering joint config');
  }
  return after;
}

export function enterJoint(
  { members, progress }: ProgressTracker,
  changes: readonly ConfChangeSingle[],
  autoLeave: boolean,
  lastIndex: number,
): ProgressTracker {
  if (isJoint(members)) throw new RefusedConfChange('config is already joint');
  if (members.voters.length === 0) {
    throw new RefusedConfChange("can't make a zero-voter config joint");
  }
  const joint = { members: { ...members, outgoing: members.voters }, progress };
  const after = applyChanges(joint, changes, lastIndex);
  return { ...after, members: { ...after.members, autoLeave } };
}

export function leaveJoint({ members, progress }: ProgressTracker): ProgressTracker {
  if (!isJoint(members)) throw new RefusedConfChange("can't leave a non-joint config");
  const { voters, outgoing, learnersNext } = members;
  const learners = sorted([...members.learners, ...learnersNext]);
  const left: Record<number, Progress> = {};
  for (const [key, peer] of Object.entries(progress)) {
    const id = Number(key);
    if (outgoing.includes(id) && !voters.includes(id) && !learners.includes(id)) continue;
    left[id] = learnersNext.includes(id) ? { ...peer, learner: true } : peer;
  }
  return { members: { ...NO_MEMBERS, voters, learners }, progress: left };
}

function applyChanges(
  tracker: ProgressTracker,
  changes: readonly ConfChangeSingle[],
  lastIndex: number,
): ProgressTracker {
  const after = changes
    .filter(({ id }) => id !== 0)
    .reduce((before, change) => applySingleChange(before, change, lastIndex), tracker);
  if (after.members.voters.length === 0) throw new RefusedConfChange('removed all voters');
  return after;
}

function applySingleChange(
  before: ProgressTracker,
  { kind, id }: ConfChangeSingle,
  lastIndex: number,
): ProgressTracker {
  const peer = before.progress[id];
  if (kind === 'u' || (kind === 'r' && !peer) || (kind === 'l' && peer?.learner)) return before;
  const { members, progress } = removeMember(before, id);
  if (kind === 'r') return { members, progress };
  // An outgoing voter goes on voting, and is a learner afterwards.
  const later = kind === 'l' && members.outgoing.includes(id);
  const list = kind === 'v' ? 'voters' : later ? 'learnersNext' : 'learners';
  const learner = list === 'learners';
  return {
    members: { ...members, [list]: withId(members[list], id) },
    progress: {
      ...progress,
      [id]: peer ? { ...peer, learner } : newProgress(lastIndex, learner),
    },
  };
}

function removeMember({ members, progress }: ProgressTracker, id: number): ProgressTracker {
  const { [id]: peer, ...others } = progress;
  const stays = peer !== undefined && members.outgoing.includes(id);
  return {
    members: {
      ...members,
      voters: without(members.voters, id),
      learners: without(members.learners, id),
      learnersNext: without(members.learnersNext, id),
    },
    progress: stays ? progress : others,
  };
}
