import {
  type ClusterConfig,
  createUnreachableMember,
  DEFAULT_ID,
  getHost,
  MAX_TEXT_LENGTH,
  type Member,
} from '../engine/status/members.ts';
import { withAlarms } from './alarms.ts';
import { type Evidence, filterFacts, type ListedMember } from './evidence.ts';

/** Whether two statuses are of one member, asked twice or at two of its addresses. */
export function isSameMember(a: Member, b: Member): boolean {
  if (a.id === '' || b.id === '') return a.endpoint === b.endpoint;
  if (a.id !== b.id) return false;
  if (a.id === DEFAULT_ID) return a.term === b.term && a.index === b.index;
  return a.endpoint === b.endpoint || a.term === b.term;
}

/** The members that answered. Of two statuses of one member the later counts. */
function collectStatuses({ facts }: Evidence): readonly Member[] {
  const members: Member[] = [];
  let last = -1;
  for (const fact of facts) {
    if (fact.kind === 'errors' && last >= 0) {
      const errors = `${members[last]!.errors} ${fact.text}`.trim().slice(0, MAX_TEXT_LENGTH);
      members[last] = { ...members[last]!, errors };
    }
    if (fact.kind !== 'status') continue;
    const known = members.findIndex((member) => isSameMember(member, fact.member));
    last = known < 0 ? members.length : known;
    const { endpoint } = members[last] ?? fact.member;
    members[last] = { ...fact.member, endpoint };
  }
  return members;
}

/** The member that a command has just added, by the settings that it printed for it. */
function findAddedMember(evidence: Evidence, members: readonly Member[]): Member | null {
  const [added] = filterFacts(evidence, 'added').slice(-1);
  const [initial] = filterFacts(evidence, 'initial-cluster').slice(-1);
  const [named] = filterFacts(evidence, 'initial-name').slice(-1);
  if (!added && !(initial && named)) return null;
  if (members.some(({ id }) => id === added?.id)) return null;
  const peer = named && initial?.peers[named.name];
  if (peer && members.some(({ endpoint }) => getHost(endpoint) === getHost(peer))) return null;
  const learner = filterFacts(evidence, 'command').some(({ text }) =>
    /member add\b.*--learner/.test(text),
  );
  const endpoint = peer ?? `member ${added?.id}`;
  return { ...createUnreachableMember(endpoint), id: added?.id ?? '', learner, unstarted: true };
}

/** Members in the list, each once. */
export function getListedMembers(evidence: Evidence): readonly ListedMember[] {
  const byId = new Map(filterFacts(evidence, 'listed').map(({ member }) => [member.id, member]));
  return [...byId.values()];
}

const isListedAs = (member: Member, { id, clients }: ListedMember) =>
  member.id === id || clients.some((url) => hostAndPort(url) === hostAndPort(member.endpoint));

const hostAndPort = (address: string) => address.replace(/^[a-z]+:\/\//, '').replace(/\/$/, '');

export interface AssembledCluster {
  readonly config: ClusterConfig;
  /** Started members in the member list whose status was not requested. */
  readonly unqueried: readonly ListedMember[];
}

/** Merges statuses, the member list and `member add` output into one cluster. */
export function assembleCluster(evidence: Evidence): AssembledCluster {
  const answered = withAlarms(collectStatuses(evidence), evidence);
  const silent = [...new Set(filterFacts(evidence, 'silent').map(({ endpoint }) => endpoint))]
    .filter((endpoint) => !answered.some((member) => member.endpoint === endpoint))
    .map(createUnreachableMember);
  const list = getListedMembers(evidence);
  const asked = [...answered, ...silent].map((member) => {
    const row = list.find((listed) => isListedAs(member, listed));
    return row ? { ...member, learner: row.learner || member.learner } : member;
  });
  const others = list.filter((listed) => !asked.some((member) => isListedAs(member, listed)));
  const unstarted = others
    .filter(({ started }) => !started)
    .map(({ id, peers, learner }) => ({
      ...createUnreachableMember(peers[0] ?? `member ${id}`),
      ...{ id, learner, unstarted: true },
    }));
  const added = findAddedMember(evidence, [...asked, ...unstarted]);
  const members = [...asked, ...unstarted, ...(added ? [added] : [])];
  const unqueried = others.filter(({ started }) => started);
  const [initial] = filterFacts(evidence, 'initial-cluster').slice(-1);
  const isListed =
    unqueried.length === 0 &&
    (list.length > 0 || (initial && Object.keys(initial.peers).length === members.length));
  const kinds = evidence.facts.map(({ kind }) => kind);
  const defragmented = kinds.lastIndexOf('defragmented');
  const isDefragmented = defragmented >= 0 && defragmented < kinds.lastIndexOf('status');
  return {
    unqueried,
    config: {
      members,
      ...(isListed ? { listed: true } : {}),
      ...(isDefragmented ? { defragmented: true } : {}),
    },
  };
}
