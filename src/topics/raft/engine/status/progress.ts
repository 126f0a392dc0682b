import { formatInteger } from '../../../../lab/format.ts';
import { aboutOf, type Check, type Finding, isOneCluster, leadersIn, names } from './finding.ts';
import type { Member } from './members.ts';

const is = (members: readonly unknown[]) => (members.length === 1 ? 'is' : 'are');

export const terms: Check = (cluster) => {
  const { members } = cluster;
  const [leader] = leadersIn(members);
  if (!leader || leader.term === null || !isOneCluster(members)) return [];
  const term = leader.term;
  const others = members.filter((member) => member.answered && !member.leads);
  const behind = others.filter((member) => member.term !== null && member.term < term);
  const ahead = others.filter((member) => member.term !== null && member.term > term);
  const found: Finding[] = [];
  if (behind.length > 0) {
    found.push({
      ...{ id: 'term-behind', tone: 'watch', about: aboutOf(cluster, behind) },
      verdict: 'Not all follow the new leader.',
      says: `${names(behind)} ${is(behind)} still in an older term than ${term}.`,
      help: 'Whoever is in an older term has not heard from the new leader. If that stays so when you ask again, the two cannot reach each other, or belong to different clusters: compare cluster_id in what -w json prints.',
    });
  }
  if (ahead.length > 0) {
    found.push({
      ...{ id: 'term-ahead', tone: 'watch', about: aboutOf(cluster, ahead) },
      verdict: 'An election may come soon.',
      says: `${names(ahead)} ${is(ahead)} in a later term than the leader.`,
      help: 'A member that hears nobody wants to be elected again and again, and counts its term up each time. When it comes back, the leader has to step down, unless --pre-vote is on. It is since etcd 3.5.',
    });
  }
  return found;
};

/** etcd takes no more writes when so many entries wait to be applied. */
const MOST_WAITING = 5000;
/** Members are asked one after the other, and the cluster goes on meanwhile. */
const ASKED_IN_TURN = 100;

/** How many entries a member lacks that the leader has. */
export function gapOf(member: Member, members: readonly Member[]): number {
  const [leader] = leadersIn(members);
  if (!leader || member === leader || !isOneCluster(members)) return 0;
  if (member.index === null || leader.index === null) return 0;
  const gap = leader.index - member.index;
  return gap > ASKED_IN_TURN ? gap : 0;
}

export const logs: Check = ({ members }) =>
  members.flatMap((member, at): readonly Finding[] => {
    const { applied, index, learner } = member;
    const waiting = applied === null || index === null ? 0 : index - applied;
    const gap = gapOf(member, members);
    const found: Finding[] = [];
    if (waiting > ASKED_IN_TURN) {
      found.push({
        ...{
          id: `applies-late-${at}`,
          tone: waiting > MOST_WAITING / 2 ? 'bad' : 'watch',
          about: [at],
        },
        verdict: 'One member cannot keep up.',
        says: `${member.endpoint} has ${formatInteger(waiting)} committed entries that it has not applied yet.`,
        help: `Writes are saved faster than they are carried out. A slow disk or very large requests do that. At ${formatInteger(MOST_WAITING)} etcd refuses new ones with “too many requests”.`,
      });
    }
    if (gap > 0) {
      const meaning = learner
        ? ''
        : ', so it is no good second copy now: if another one fails, writes may have to wait until it has caught up';
      found.push({
        ...{ id: `log-behind-${at}`, tone: 'watch', about: [at] },
        verdict: 'One member has not caught up.',
        says: `${member.endpoint} is ${formatInteger(gap)} entries behind the leader${meaning}.`,
        help: 'Ask again in a minute: the gap should shrink. If it does not, its disk or network is too slow for what is written.',
      });
    }
    return found;
  });
