import { formatInteger, formatList } from '#core/format.ts';
import { type Check, formatEndpoints, getMemberIndexes, isOneCluster } from './finding.ts';
import type { Member } from './members.ts';

/** Advice for a confirmed difference, after etcd’s guide “Data Corruption”. */
export const DIVERGENCE_HELP =
  'Keep every data directory, because the member that differs may be the one with the right data. Follow etcd’s guide to data corruption.';

/** A status does not read revision and applied index atomically, so a small excess proves nothing. */
const MAX_TRANSIENT_REVISIONS = 100;

const getPosition = ({ applied, index }: Member): number | null => applied ?? index;

/**
 * Returns the part of two members’ difference in revision that lag cannot explain. An applied entry
 * raises the revision by at most one.
 */
function getExcess(a: Member, b: Member): number {
  const [low, high] = a.revision! < b.revision! ? [a, b] : [b, a];
  const lag = Math.max(0, getPosition(high)! - getPosition(low)!);
  return Math.max(0, high.revision! - low.revision! - lag);
}

/** Lists the members whose revisions can be compared; none unless there are two. */
export function listComparable(members: readonly Member[]): readonly Member[] {
  const known = members.filter((each) => each.revision !== undefined && getPosition(each) !== null);
  return known.length > 1 && isOneCluster(members) ? known : [];
}

export const checkRevisions: Check = (cluster) => {
  const members = listComparable(cluster.members);
  const excesses = members.map((a) => members.map((b) => getExcess(a, b)));
  const largest = Math.max(0, ...excesses.flat());
  if (largest === 0) return [];
  const isLarge = largest > MAX_TRANSIENT_REVISIONS;
  const threshold = isLarge ? MAX_TRANSIENT_REVISIONS : 0;
  const conflicts = excesses.map((row) => row.filter((excess) => excess > threshold).length);
  const odd = members.filter((_, i) => conflicts[i] === Math.max(...conflicts));
  const others = members.filter((member) => !odd.includes(member));
  const revisions = (some: readonly Member[]) =>
    formatList([...new Set(some.map(({ revision }) => formatInteger(revision!)))]);
  const comparison =
    odd.length === 1
      ? `${odd[0]!.endpoint} is at revision ${revisions(odd)}, and ${formatEndpoints(others)} at ${revisions(others)}`
      : `${formatEndpoints(odd)} are at revisions ${revisions(odd)}`;
  const isSure = isLarge && members.every(({ applied }) => applied !== null);
  const lowest = Math.min(...members.map(({ revision }) => revision!));
  return [
    {
      id: 'revisions',
      tone: isSure ? 'bad' : 'watch',
      memberIndexes: getMemberIndexes(cluster, odd),
      verdict: isSure ? 'Data inconsistency: the revisions differ.' : 'The revisions differ.',
      message: `${comparison}. Their Raft indexes do not explain that, so the data ${isSure ? 'has' : 'may have'} diverged.`,
      help: `${isSure ? '' : 'Writes in progress can cause this, so repeat the command first. '}Confirm it with etcdctl endpoint hashkv --cluster --rev ${lowest}; a member that has compacted that revision returns an error instead. ${DIVERGENCE_HELP}`,
    },
  ];
};

/** Releases with the data inconsistency of etcd-io/etcd#13766 (CHANGELOG/README.md). */
const UNSAFE_RELEASE = /^3\.5\.[0-2](?!\d)/;

export const checkReleases: Check = (cluster) => {
  const affected = cluster.members.filter(({ version }) => UNSAFE_RELEASE.test(version));
  if (affected.length === 0) return [];
  const versions = formatList([...new Set(affected.map(({ version }) => version))]);
  return [
    {
      id: 'unsafe-release',
      tone: 'watch',
      memberIndexes: getMemberIndexes(cluster, affected),
      verdict: 'This etcd release can corrupt data.',
      message: `${formatEndpoints(affected)} ${affected.length === 1 ? 'runs' : 'run'} etcd ${versions}. In 3.5.0 to 3.5.2, a member that crashes under load can skip committed writes (etcd-io/etcd#13766).`,
      help: 'Later 3.5 releases have the fix. An upgrade does not repair existing damage, so also compare the members with etcdctl endpoint hashkv --cluster.',
    },
  ];
};
