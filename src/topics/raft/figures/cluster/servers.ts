import { formatServer } from '../../engine/format.ts';
import { NONE, type Server } from '../../engine/types.ts';
import type { EntryView, ServerView, Truncation } from './cluster-view.ts';

const ROLES = { follower: 'Follower', candidate: 'Candidate', leader: 'Leader' } as const;

export function createServerView(
  servers: readonly Server[],
  server: number,
  log: readonly EntryView[],
): ServerView {
  const { role, term, vote, commit, isCrashed } = servers[server]!;
  const isReplaced = servers.some((other) => other.role === 'leader' && other.term > term);
  const running = role === 'leader' && isReplaced ? 'Old leader' : ROLES[role];
  return {
    name: formatServer(server),
    role: isCrashed ? 'Crashed' : running,
    term,
    votedFor: vote === NONE ? null : formatServer(vote),
    log,
    commit,
  };
}

/** A server's log before a step that changed it. */
export interface FormerLog {
  readonly server: number;
  readonly log: readonly EntryView[];
}

/** Finds the entries of former logs that their servers no longer have. */
export function findTruncation(
  servers: readonly ServerView[],
  formerLogs: readonly FormerLog[],
): Truncation | null {
  const losses = formerLogs.flatMap(({ server, log }) =>
    log
      .filter(({ id }, i) => servers[server]!.log[i]?.id !== id)
      .map((entry) => ({ server, entry })),
  );
  const latest = losses.at(-1);
  if (!latest) return null;
  const listLosers = (id: string): readonly number[] => [
    ...new Set(losses.filter(({ entry }) => entry.id === id).map(({ server }) => server)),
  ];
  // One line names servers and entries, so each of those servers must have lost each entry.
  const losers = listLosers(latest.entry.id);
  const entries = [...new Map(losses.map(({ entry }) => [entry.id, entry])).values()];
  return {
    servers: losers.toSorted(),
    entries: entries.filter(({ id }) => losers.every((each) => listLosers(id).includes(each))),
  };
}
