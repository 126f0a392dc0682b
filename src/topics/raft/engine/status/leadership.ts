import { formatList } from '#core/format.ts';
import {
  areStandalone,
  type Check,
  type Finding,
  formatEndpoints,
  getMemberIndexes,
  listClusterIds,
  listLeaders,
  type NamedCluster,
} from './finding.ts';
import type { Member } from './members.ts';

const bothOrAll = (members: readonly unknown[]) => (members.length === 2 ? 'both' : 'all');

const adviseRejoin = (affected: string) =>
  `They never join by themselves, and each can take writes. Find out whether clients wrote to ${affected}, and keep its data directory, because joining the other cluster would discard those writes.`;

/** Members with more than one cluster ID, or that each started alone. */
function checkSeparateClusters(cluster: NamedCluster): readonly Finding[] {
  const { members } = cluster;
  if (areStandalone(members)) {
    return [
      {
        ...{ id: 'two-clusters', tone: 'bad', memberIndexes: getMemberIndexes(cluster, members) },
        verdict: 'They do not form one cluster.',
        message: `These are ${members.length} clusters of one member each, if they run on different machines: each is its own leader, with its own term and log.`,
        help: 'Their ID is the one that every etcd gets when it starts alone with default settings, so they were started without --initial-cluster. They never join by themselves. Each can hold writes that the others lack, so keep every data directory.',
      },
    ];
  }
  const groups = listClusterIds(members)
    .map((id) => members.filter(({ clusterId }) => clusterId === id))
    .sort((a, b) => b.length - a.length);
  const [first, second] = groups;
  if (!first || !second) return [];
  const others = groups.slice(1).flat();
  const apart =
    first.length > second.length
      ? `${formatEndpoints(others)} ${others.length === 1 ? 'has another cluster_id' : 'have other cluster_ids'} than ${formatEndpoints(first)}`
      : `${formatList(groups.map(formatEndpoints))} differ in their cluster_id`;
  const affected = first.length > second.length ? formatEndpoints(others) : 'the other one';
  return [
    {
      ...{ id: 'two-clusters', tone: 'bad', memberIndexes: getMemberIndexes(cluster, others) },
      verdict: 'They do not form one cluster.',
      message: `These are ${groups.length === 2 ? 'two' : groups.length} clusters: ${apart}.`,
      help: adviseRejoin(affected),
    },
  ];
}

/**
 * Returns the leader whose index is further from the followers’ than another leader’s; `null` if
 * there is none.
 */
export function findOutlierLeader(members: readonly Member[]): Member | null {
  const followers = members.filter(({ leads, index }) => !leads && index !== null);
  if (followers.length === 0) return null;
  const distance = ({ index }: Member) =>
    Math.min(...followers.map((follower) => Math.abs(follower.index! - (index ?? 0))));
  const [near, far] = [...listLeaders(members)].sort((a, b) => distance(a) - distance(b));
  return far && distance(far) > distance(near!) ? far : null;
}

function reportSameTermLeaders(cluster: NamedCluster, leaders: readonly Member[]): Finding {
  const { members } = cluster;
  const odd = findOutlierLeader(members);
  const own = odd
    ? `: ${odd.endpoint} is a cluster of its own, whose log ends at ${odd.index}, far from the others’`
    : '';
  return {
    ...{ id: 'two-clusters', tone: 'bad', memberIndexes: getMemberIndexes(cluster, leaders) },
    verdict: 'They do not form one cluster.',
    message: `${formatEndpoints(leaders)} ${bothOrAll(leaders)} report that they are the leader of term ${leaders[0]!.term}, which cannot happen in one cluster${own}.`,
    help: `Compare cluster_id in what -w json prints. ${adviseRejoin(odd?.endpoint ?? 'the other one')}`,
  };
}

/** Leaders in different terms: one was replaced, or they belong to different clusters. */
function reportDifferentTermLeaders(
  cluster: NamedCluster,
  first: Member,
  old: readonly Member[],
): readonly Finding[] {
  const { members } = cluster;
  const leaders = [first, ...old];
  const memberIndexes = getMemberIndexes(cluster, old);
  const isOne = listClusterIds(members).length === 1 && members.every((member) => member.clusterId);
  if (isOne) {
    const [was, has] = old.length === 1 ? ['was', 'has'] : ['were', 'have'];
    return [
      {
        ...{ id: 'replaced', tone: 'bad', memberIndexes },
        memberLabel: 'was replaced',
        verdict: 'An old leader is still there.',
        message: `${formatEndpoints(leaders)} ${bothOrAll(leaders)} report that they are the leader. The current leader is ${first.endpoint}, whose term ${first.term} is the highest. The other ${old.length === 1 ? 'member' : 'members'}, ${formatEndpoints(old)}, ${was} replaced and ${has} not learned that yet.`,
        help: `A replaced leader cannot commit, since it reaches no quorum. But reads from it with --consistency=s return stale values. Check the network between ${formatEndpoints(old)} and the others: a replaced leader steps down by itself as soon as one of them gets through.`,
      },
    ];
  }
  const terms = leaders.some(({ term }) => term === null)
    ? ''
    : `, in terms ${formatList(leaders.map(({ term }) => String(term)))}`;
  const follows = members.some(
    ({ leads, term }) => leads === false && old.some((leader) => leader.term === term),
  );
  return [
    {
      ...{ id: 'replaced', tone: 'bad', memberIndexes },
      verdict: 'Several members claim to be leader.',
      message: `${formatEndpoints(leaders)} ${bothOrAll(leaders)} report that they are the leader${terms}: either ${formatEndpoints(old)} ${old.length === 1 ? 'is' : 'are'} partitioned from the rest, or these are two clusters${follows ? ', which is likelier after a restore' : ''}.`,
      help: `cluster_id in what -w json prints decides. If it is the same for all, look at the network between ${formatEndpoints(old)} and the others, and the older leader steps down when they get through to each other. If it differs, they never join and each can take writes: then keep the data of both, and find out which one the clients wrote to.`,
    },
  ];
}

function reportNoLeader({ members }: NamedCluster): readonly Finding[] {
  const answered = members.filter((member) => member.answered);
  if (answered.length === 0 || answered.some(({ leads }) => leads !== false)) return [];
  const isSure = answered.some(({ errors }) => /no leader/.test(errors));
  const voters = members.filter(({ learner }) => !learner);
  const up = voters.filter((member) => member.answered).length;
  const isMajority = up > voters.length / 2;
  const unreachable = members.filter((member) => !member.answered && !member.unstarted);
  const first =
    unreachable.length > 0
      ? `Bring ${formatEndpoints(unreachable)} back first`
      : 'See whether these members reach each other at their peer ports, usually 2380';
  const help = `${first}. Until a leader is elected, leave the membership and every data directory as they are: what only these members hold could be lost. Meanwhile only reads with --consistency=s are served, and they may be stale.`;
  if (isSure) {
    const reason = isMajority
      ? `, although ${up} of ${voters.length} voters respond: so there are more voters than these, such as one that never started, or they do not reach each other`
      : `: only ${up} of ${voters.length} voters respond, which is not a quorum`;
    return [
      {
        ...{ id: 'no-leader', tone: 'bad', memberIndexes: [] },
        verdict: 'These members have no leader.',
        message: `There is no leader, and nothing can be written${reason}.`,
        help,
      },
    ];
  }
  const leaderIds = [...new Set(answered.flatMap(({ leaderId }) => leaderId ?? []))];
  const leader =
    leaderIds.length > 0
      ? `the leader is reported as member ${formatList(leaderIds)}, whose status is not in this text`
      : 'the leader is another member that was not queried or did not respond, or there is none';
  return [
    {
      ...{ id: 'leader-not-seen', tone: 'watch', memberIndexes: [] },
      verdict:
        leaderIds.length > 0
          ? 'Only followers are in this status.'
          : 'The leader is not known yet.',
      message: `${answered.length === 1 ? `${answered[0]!.endpoint} is not the leader` : `None of these ${answered.length} members is the leader`}: ${leader}.`,
      help: 'Query all members: add --cluster, or name each of them in --endpoints.',
    },
  ];
}

export const checkLeadership: Check = (cluster) => {
  const separate = checkSeparateClusters(cluster);
  if (separate.length > 0) return separate;
  const leaders = listLeaders(cluster.members);
  const [first, ...others] = leaders;
  if (!first) return reportNoLeader(cluster);
  if (others.length === 0) {
    return [
      {
        ...{ id: 'leader', tone: 'good', memberIndexes: getMemberIndexes(cluster, [first]) },
        verdict: 'The cluster has a leader.',
        message:
          first.term === null
            ? `${first.endpoint} is the leader.`
            : `${first.endpoint} is the leader, in term ${first.term}.`,
        help: 'The term increases with every election, so a term that keeps growing means repeated elections.',
      },
    ];
  }
  const old = others.filter(({ term }) => term === null || term !== first.term);
  return old.length === 0
    ? [reportSameTermLeaders(cluster, leaders)]
    : reportDifferentTermLeaders(cluster, first, old);
};
