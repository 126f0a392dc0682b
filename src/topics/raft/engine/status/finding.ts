import { formatList } from '#core/format.ts';
import { DEFAULT_ID, type Member } from './members.ts';

/** One diagnosis of a cluster’s status, with advice. */
export interface Finding {
  readonly id: string;
  readonly tone: 'good' | 'watch' | 'bad';
  /** Heading of at most seven words. */
  readonly verdict: string;
  /** Observation, naming members by address. */
  readonly message: string;
  /** Cause and remedy. */
  readonly help: string;
  /** Indexes of the affected members in the cluster’s `members`. */
  readonly memberIndexes: readonly number[];
  /** Label of the affected members in the figure, in place of their role. */
  readonly memberLabel?: string;
}

/** A cluster whose endpoints are shortened to unique display names. */
export interface NamedCluster {
  readonly members: readonly Member[];
  /** Whether the member list is known, so that no voter is missing. */
  readonly listed: boolean;
  readonly defragmented: boolean;
}

export type Check = (cluster: NamedCluster) => readonly Finding[];

export const formatEndpoints = (members: readonly Member[]): string =>
  formatList(members.map(({ endpoint }) => endpoint));

export const getMemberIndexes = (
  cluster: NamedCluster,
  affected: readonly Member[],
): readonly number[] => affected.map((member) => cluster.members.indexOf(member));

/** Lists the members that report being leader, highest term first. */
export const listLeaders = (members: readonly Member[]): readonly Member[] =>
  members.filter(({ leads }) => leads).sort((a, b) => (b.term ?? 0) - (a.term ?? 0));

export const listClusterIds = (members: readonly Member[]): readonly string[] => [
  ...new Set(members.flatMap(({ clusterId }) => clusterId ?? [])),
];

/** Whether each member was started as its own cluster, with default settings. */
export const areStandalone = (members: readonly Member[]): boolean =>
  members.length > 1 && members.every(({ id, leads }) => id === DEFAULT_ID && leads !== false);

/** Whether the members can be counted as those of one cluster. */
export const isOneCluster = (members: readonly Member[]): boolean =>
  listClusterIds(members).length < 2 && listLeaders(members).length < 2 && !areStandalone(members);
