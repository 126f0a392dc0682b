import { formatList } from '../../../../lab/format.ts';
import {
  aboutOf,
  type Check,
  type Finding,
  isOneCluster,
  leadersIn,
  type NamedCluster,
  names,
} from './finding.ts';
import { type Member, majorityOf, otherErrors } from './members.ts';

const HIDDEN =
  'Look at etcdctl member list before anybody changes the membership: a member that was added and never started counts as well.';

interface VoterCount {
  readonly voters: readonly Member[];
  readonly silent: readonly Member[];
  readonly unstarted: readonly Member[];
  readonly needed: number;
  /** Voters that may fail besides those that are not there now; negative without a majority. */
  readonly spare: number;
}

/** Whoever did not answer is taken to have a vote. */
export function countVoters(members: readonly Member[]): VoterCount {
  const voters = members.filter(({ learner }) => !learner);
  const unstarted = voters.filter((member) => member.unstarted);
  const silent = members.filter((member) => !member.answered && !member.unstarted);
  const needed = majorityOf(voters.length);
  const up = voters.filter(({ answered }) => answered).length;
  return { voters, silent, unstarted, needed, spare: up - needed };
}

function reserveWords({ voters, needed, spare }: VoterCount): string {
  const up = needed + spare;
  if (spare < 0) {
    return `Only ${up} of ${voters.length} voters ${up === 1 ? 'is' : 'are'} left, and ${needed} are needed.`;
  }
  if (spare > 0) return `${up} of ${voters.length} voters are left, and ${needed} are needed.`;
  return `${up} of ${voters.length} voters are left, which is just a majority. If one more fails, nothing can be written.`;
}

/** What is certain even where there are more voters than these. */
function reserveVerdict({ spare }: VoterCount, isListed: boolean): string {
  if (spare < 0) return 'Too few voters answer.';
  if (spare === 0) return 'No further member may fail.';
  if (!isListed) return 'Not every member answers.';
  return spare === 1 ? 'One more may fail.' : `${spare} more may fail.`;
}

function absent(cluster: NamedCluster, count: VoterCount): readonly Finding[] {
  const { members } = cluster;
  const { silent, unstarted, voters, needed, spare } = count;
  const tone = spare > 0 ? 'watch' : 'bad';
  const isCounted = leadersIn(members).length === 1 && isOneCluster(members);
  const verdict = isCounted ? reserveVerdict(count, cluster.listed) : 'Not every member answers.';
  const found: Finding[] = [];
  if (silent.length > 0) {
    found.push({
      ...{ id: 'silent', tone, about: aboutOf(cluster, silent) },
      verdict,
      says: `${names(silent)} did not answer.${isCounted ? ` ${reserveWords(count)}` : ''}`,
      help: `Find out why, and bring ${silent.length === 1 ? 'it' : 'them'} back: is etcd running there, what does its log say, and do the ports 2379 and 2380 answer? From outside a slow machine looks like a dead one.`,
    });
  }
  if (unstarted.length > 0) {
    const [is, counts] = unstarted.length === 1 ? ['was', 'counts'] : ['were', 'count'];
    const left =
      spare > 0 ? `${spare} may fail` : spare === 0 ? 'none may fail' : 'that is no majority';
    found.push({
      ...{ id: 'unstarted', tone, about: aboutOf(cluster, unstarted) },
      verdict,
      says: `${names(unstarted)} ${is} added, never started, and ${counts} for the majority all the same: of ${voters.length} voters ${needed} are needed and ${needed + spare} answer, so ${left}.`,
      help: `Start etcd at ${names(unstarted)} with the settings that etcdctl member add printed, with ETCD_INITIAL_CLUSTER_STATE=existing and an empty data directory.`,
    });
  }
  return found;
}

function single(cluster: NamedCluster): Finding {
  const [member] = cluster.members;
  return {
    ...{ id: 'one', tone: 'watch', about: [0] },
    verdict: cluster.listed ? 'There is no second copy.' : 'The other members are not known.',
    says: cluster.listed
      ? `${member!.endpoint} is the only member, so none may fail.`
      : `Only ${member!.endpoint} was asked.`,
    help: cluster.listed
      ? 'With three members one may fail. Until then a snapshot is all that is left if the disk fails: etcdctl snapshot save.'
      : 'Name the other members in --endpoints as well, and each of them answers for itself.',
  };
}

/** Whether all that answered follow one leader, and none reports an error. */
export const isSound = (members: readonly Member[]): boolean => {
  const [leader] = leadersIn(members);
  return members.every(
    ({ answered, term, errors }) => !answered || (term === leader?.term && errors === ''),
  );
};

export const quorum: Check = (cluster) => {
  const { members, listed: isListed } = cluster;
  const count = countVoters(members);
  const { voters, needed, spare } = count;
  if (count.silent.length + count.unstarted.length > 0) return absent(cluster, count);
  if (!isOneCluster(members) || leadersIn(members).length === 0) {
    return members.length === 1 ? [single(cluster)] : [];
  }
  if (members.length === 1) return [single(cluster)];
  const about = aboutOf(cluster, voters);
  const condition = isListed ? '' : ', if the member list holds no others';
  if (!isSound(members)) return [];
  if (voters.length % 2 === 1) {
    // Without terms it is not known whether all follow one leader.
    const reserve = members.some(({ term }) => term === null)
      ? ''
      : ` ${spare === 1 ? 'One' : spare} of them may fail${condition}.`;
    return [
      {
        ...{ id: 'spare', tone: 'good', about },
        verdict:
          reserve === ''
            ? 'The cluster has a leader.'
            : isListed
              ? reserveVerdict(count, true)
              : 'Nothing is wrong in this status.',
        says: `All ${voters.length} voters answered.${reserve}`,
        help: `A write is saved when ${needed} of ${voters.length} have it, and as many votes elect a leader. ${isListed ? '' : HIDDEN}`.trim(),
      },
    ];
  }
  return [
    {
      ...{ id: 'even', tone: 'watch', about },
      verdict:
        spare > 0
          ? 'An even number adds no safety.'
          : isListed
            ? 'No member may fail.'
            : 'Two members answer, and one leads.',
      says:
        spare === 0
          ? `${names(voters)} answered, and neither may fail${isListed ? '' : ', unless there are other voters'}.`
          : `${voters.length} voters answered, and ${needed} are needed for a majority: ${spare === 1 ? 'one' : spare} may fail, as with ${voters.length - 1}.`,
      help: isListed
        ? `With ${voters.length + 1} voters ${spare + 1} may fail: an even number adds work and no safety.`
        : HIDDEN,
    },
  ];
};

/** A learner is ready at 90 % of the leader’s index: `isLearnerReady` in etcd’s server.go. */
const READY = 0.9;

export const learners: Check = (cluster) => {
  const { members } = cluster;
  const [leader] = leadersIn(members);
  const voters = members.filter(({ learner }) => !learner).length;
  return members.flatMap((member, at): readonly Finding[] => {
    if (!member.learner) return [];
    const isReady = member.index !== null && member.index >= READY * (leader?.index ?? Infinity);
    const promotion =
      voters % 2 === 1
        ? `With ${voters + 1} voters no more may fail than with ${voters}, so do that to replace one, or on the way to ${voters + 2}.`
        : `With ${voters + 1} voters one more may fail.`;
    return [
      {
        ...{ id: `learner-${at}`, tone: 'good', about: [at] },
        verdict: 'One member has no vote yet.',
        says: `${member.endpoint} is a learner: it copies the log, and has no vote.`,
        help: isReady
          ? `It has caught up, and etcdctl member promote ${member.id} would make it a voter. ${promotion}`
          : 'It has not caught up yet. Promote it when its index is near that of the leader; etcd refuses to do so earlier.',
      },
    ];
  });
};

/** Minor versions; patches may differ for good. */
const minorOf = (version: string) => version.split('.').slice(0, 2).join('.');

export const versions: Check = (cluster) => {
  const known = cluster.members.filter(({ version }) => version !== '');
  const minors = [...new Set(known.map(({ version }) => minorOf(version)))].sort((a, b) =>
    a.localeCompare(b, 'en', { numeric: true }),
  );
  if (minors.length < 2) return [];
  const groups = minors.map((minor) => known.filter(({ version }) => minorOf(version) === minor));
  return [
    {
      ...{ id: 'versions', tone: 'good', about: aboutOf(cluster, groups.slice(1).flat()) },
      verdict: 'The members run different versions.',
      says: `An upgrade is half done: ${formatList(groups.map((group, i) => `${names(group)} ${group.length === 1 ? 'runs' : 'run'} ${minors[i]}`))}.`,
      help: `That works, and the cluster behaves as ${minors[0]} until the last one is done. Go on with it, one member after the other.`,
    },
  ];
};

export const errors: Check = ({ members }) => {
  const hasNone = leadersIn(members).length === 0;
  return members.flatMap((member, at): readonly Finding[] => {
    const reported = otherErrors(member.errors);
    // That nobody leads is told once, for all of them.
    if (reported === '' || (reported === 'etcdserver: no leader' && hasNone)) return [];
    return [
      {
        ...{ id: `error-${at}`, tone: 'bad', about: [at] },
        verdict: /no leader/.test(reported)
          ? 'One member has no leader.'
          : 'One member reports an error.',
        says: `${member.endpoint} reports “${reported}”.`,
        help: /no leader/.test(reported)
          ? 'It answers only those who read with --consistency=s, and they may get old values.'
          : 'That is what the member says itself; its log has more.',
      },
    ];
  });
};
