import { formatInteger } from '../../../../lab/format.ts';
import { aboutOf, type Check, type Finding, names } from './finding.ts';
import { alarmsOf, type Member, reportsAlarms, sizeWords } from './members.ts';

/** Quotas that most clusters have, in bytes: etcd’s default, and the largest that it suggests. */
const USUAL_QUOTAS = [2 * 1024 ** 3, 8 * 1024 ** 3] as const;

/** Sizes are printed with two digits, so that a size is taken to be a quota that it nearly has. */
const isAbout = (size: number, quota: number) => size > 0.97 * quota && size < 1.05 * quota;

/** The usual quota that a database has reached, if any. */
export const usualQuotaOf = (size: number): number | null =>
  USUAL_QUOTAS.find((quota) => isAbout(size, quota)) ?? null;

const DEFRAG =
  'etcdctl defrag on one member after the other (each stands still while it runs, the leader last)';

/** Whether the alarm outlived its cause: the files are small again. */
function isFreed(full: readonly Member[], defragmented: boolean): boolean {
  return full.every(({ dbSize, dbSizeQuota }) => {
    if (dbSize === undefined) return false;
    return dbSizeQuota ? dbSize < 0.9 * dbSizeQuota : defragmented && !usualQuotaOf(dbSize);
  });
}

function noSpace(of: string, full: readonly Member[], defragmented: boolean) {
  const many = full.length > 1;
  if (full.length > 0 && isFreed(full, defragmented)) {
    const size = sizeWords(Math.max(...full.map(({ dbSize }) => dbSize!)));
    return {
      verdict: 'An alarm still blocks every put.',
      says: `There is room again in the ${many ? 'databases' : 'database'} of ${of} (${size}), but the NOSPACE alarm still stands, and the whole cluster refuses every put until it is disarmed.`,
      help: 'Run etcdctl alarm disarm: it lets writes in again, and the alarm comes back if a database is still at its quota.',
    };
  }
  return {
    verdict: 'Nothing new can be written.',
    says: `The ${many ? 'databases' : 'database'} of ${of} ${many ? 'have reached their' : 'has reached its'} quota, so the whole cluster refuses every put; reads and deletions work.`,
    help: `Compact the history with etcdctl compact, up to a revision before which nobody reads any more, then run ${DEFRAG}, and only then etcdctl alarm disarm: sooner, the alarm comes back.`,
  };
}

const corrupt = (of: string) => ({
  verdict: 'A member may hold wrong data.',
  says: `${of} is reported to hold other data than the rest. Until the alarm is disarmed the whole cluster refuses every write; plain reads are still answered, and may be wrong there.`,
  help: `Compare the copies first, with etcdctl --endpoints=A,B,C endpoint hashkv. If ${of} alone differs and the others are a majority, replace it by an empty member, as etcd’s guide to data corruption says, and disarm the alarm at the end: disarming alone leaves the wrong data in place.`,
});

export const alarms: Check = (cluster) => {
  const { members, defragmented } = cluster;
  const raised = members.flatMap(({ errors }) => alarmsOf(errors));
  return (['NOSPACE', 'CORRUPT'] as const).flatMap((kind): readonly Finding[] => {
    const ids = raised.flatMap(({ id, alarm }) => (alarm === kind ? id : []));
    if (ids.length === 0) return [];
    const of = members.filter((member) => ids.includes(member.id));
    const name = of.length > 0 ? names(of) : 'a member that is not in this status';
    const words = kind === 'NOSPACE' ? noSpace(name, of, defragmented) : corrupt(name);
    const id = kind === 'NOSPACE' ? 'no-space' : 'corrupt';
    return [{ id, tone: 'bad', about: aboutOf(cluster, of), ...words }];
  });
};

const shareInUse = ({ dbSize, dbSizeInUse }: Member): number | null =>
  dbSize && dbSizeInUse !== undefined ? dbSizeInUse / dbSize : null;

const sizesOf = (members: readonly Member[]) =>
  [...new Set(members.map(({ dbSize }) => sizeWords(dbSize!)))].join(', ');

/** What frees room: defragmenting alone where the file is mostly empty, compaction first otherwise. */
function roomHelp(members: readonly Member[]): string {
  const share = Math.max(...members.map((member) => shareInUse(member) ?? 1));
  return share < 0.7
    ? `${Math.round(100 * (1 - share))} % of the file is free, so the history is compacted already: ${DEFRAG} gives the room back.`
    : `Compact the history with etcdctl compact, up to a revision before which nobody reads any more, and then run ${DEFRAG}.`;
}

/** Databases at their quota, or near it, that no alarm names yet. */
function nearQuota(cluster: Parameters<Check>[0]): readonly Finding[] {
  const known = cluster.members.filter(({ dbSize, dbSizeQuota }) => dbSize && dbSizeQuota);
  const full = known.filter(({ dbSize, dbSizeQuota }) => dbSize! > 0.97 * dbSizeQuota!);
  const near = known.filter(({ dbSize, dbSizeQuota }) => dbSize! > 0.8 * dbSizeQuota!);
  const some = full.length > 0 ? full : near;
  if (some.length === 0) return [];
  const quota = sizeWords(some[0]!.dbSizeQuota!);
  const many = some.length > 1;
  return [
    {
      ...{
        id: 'near-quota',
        tone: full.length > 0 ? 'bad' : 'watch',
        about: aboutOf(cluster, some),
      },
      verdict: full.length > 0 ? 'The quota is used up.' : 'The quota is nearly used up.',
      says:
        full.length > 0
          ? `The ${many ? 'databases' : 'database'} of ${names(full)} ${many ? 'are at their' : 'is at its'} quota of ${quota}: a put is refused now or very soon, and from then on all are, in the whole cluster.`
          : `The ${many ? 'databases' : 'database'} of ${names(near)} ${many ? 'have' : 'has'} ${sizesOf(near)} of ${quota}.`,
      help: `The quota counts the file, with the free room inside. ${roomHelp(some)}`,
    },
  ];
}

/** Times that one database may be larger than another of the same data. */
const UNEVEN = 3;
const SMALL = 100e6;

/** Without a quota in the status: databases of a usual quota’s size, or much larger than the others’. */
function suspectSizes(cluster: Parameters<Check>[0]): readonly Finding[] {
  const known = cluster.members.filter(({ dbSize }) => dbSize);
  if (known.length === 0 || known.some(({ dbSizeQuota }) => dbSizeQuota)) return [];
  const smallest = Math.min(...known.map(({ dbSize }) => dbSize!));
  const full = known.filter(({ dbSize }) => usualQuotaOf(dbSize!));
  const large = known.filter(({ dbSize }) => dbSize! > Math.max(SMALL, UNEVEN * smallest));
  const some = large.length > 0 ? large : full;
  if (some.length === 0) return [];
  const [first] = some;
  const times = Math.round(first!.dbSize! / smallest);
  const uneven = large.length > 0 ? `, ${formatInteger(times)} times that of the smallest` : '';
  const quota = usualQuotaOf(first!.dbSize!);
  const isSilent = quota !== null && !known.every(reportsAlarms);
  const usual = quota === null ? '' : `, and ${sizeWords(quota)} is a usual quota`;
  const consequence = isSilent
    ? ': the cluster probably refuses every put'
    : quota === null
      ? ''
      : ': if none other is set, every put is refused soon';
  return [
    {
      ...{ id: 'database-size', tone: isSilent ? 'bad' : 'watch', about: aboutOf(cluster, some) },
      verdict: isSilent
        ? 'The cluster is probably full.'
        : quota === null
          ? 'The databases differ greatly in size.'
          : 'A database may soon be full.',
      says: `The database of ${names(some)} has ${sizesOf(some)}${uneven}${usual}${consequence}.`,
      help: `${isSilent ? 'This version names no alarms in its status, so ask etcdctl alarm list. ' : ''}${large.length > 0 ? `The same data takes ${sizeWords(smallest)} elsewhere, so most of the file is free room: run etcdctl defrag at ${names(large)}, which stands still while it runs.` : roomHelp(some)}${isSilent ? ' If an alarm was raised, etcdctl alarm disarm comes last.' : ''}`,
    },
  ];
}

export const sizes: Check = (cluster) => {
  const isAlarmed = cluster.members.some(({ errors }) => /alarm:NOSPACE/.test(errors));
  if (isAlarmed) return [];
  return [...nearQuota(cluster), ...suspectSizes(cluster)];
};
