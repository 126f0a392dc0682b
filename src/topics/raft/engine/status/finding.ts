import { formatList } from '../../../../lab/format.ts';
import { DEFAULT_ID, type Member } from './members.ts';

/** One thing that a status tells, and what to do about it. */
export interface Finding {
  readonly id: string;
  readonly tone: 'good' | 'watch' | 'bad';
  /** In at most seven words, for a heading. */
  readonly verdict: string;
  /** What is so, by the members’ own addresses. */
  readonly says: string;
  /** Why, and what people do. */
  readonly help: string;
  /** Places in the list of members. */
  readonly about: readonly number[];
}

/** A cluster whose members’ endpoints are as short as it takes to tell them apart. */
export interface NamedCluster {
  readonly members: readonly Member[];
  /** Whether the member list is known, so that no voter is missing. */
  readonly listed: boolean;
  readonly defragmented: boolean;
}

export type Check = (cluster: NamedCluster) => readonly Finding[];

export const names = (members: readonly Member[]): string =>
  formatList(members.map(({ endpoint }) => endpoint));

export const aboutOf = (cluster: NamedCluster, some: readonly Member[]): readonly number[] =>
  some.map((member) => cluster.members.indexOf(member));

/** Those that say that they lead, the latest term first. */
export const leadersIn = (members: readonly Member[]): readonly Member[] =>
  members.filter(({ leads }) => leads).sort((a, b) => (b.term ?? 0) - (a.term ?? 0));

export const clusterIdsOf = (members: readonly Member[]): readonly string[] => [
  ...new Set(members.flatMap(({ clusterId }) => clusterId ?? [])),
];

/** Members that each started alone, with default settings. */
export const startedAlone = (members: readonly Member[]): boolean =>
  members.length > 1 && members.every(({ id, leads }) => id === DEFAULT_ID && leads !== false);

/** Whether the members can be counted as those of one cluster. */
export const isOneCluster = (members: readonly Member[]): boolean =>
  clusterIdsOf(members).length < 2 && leadersIn(members).length < 2 && !startedAlone(members);
