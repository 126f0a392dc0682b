import { type EntryView, getEntryView } from '../engine/board/entries.ts';
import { formatServer, formatServers } from '../engine/format.ts';
import type { RaftFrame } from './board-view.ts';

/** Last entries of voter and candidate, as compared by the up-to-date check. */
export interface VoteComparison {
  readonly verdict: string;
  readonly voterEntry: EntryView;
  readonly candidate: EntryView;
  readonly criterion: 'later term' | 'longer log';
  readonly candidateWins: boolean;
}

/** Returns the deciding comparison since the last candidacy began; `null` if there is none. */
export function findVoteComparison(frames: readonly RaftFrame[]): VoteComparison | null {
  const campaignFrame = frames.findLastIndex(({ events }) => events[0]?.kind === 'stand');
  const answers = frames.slice(campaignFrame + 1).flatMap((frame) => {
    const answer = getVoteReply(frame);
    return answer ? [answer] : [];
  });
  // A denied vote is more instructive than a granted one.
  const last = answers.findLast(({ kind }) => kind === 'refuse') ?? answers.at(-1);
  if (!last) return null;
  const same = answers.filter(({ kind, from }) => kind === last.kind && from === last.from);
  const names = formatServers(same.map(({ server }) => server));
  const many = same.length > 1;
  const candidate = formatServer(last.from);
  const had = last.followsRule ? 'had to vote' : many ? 'vote' : 'votes';
  const { voterEntry, candidate: candidateEntry } = last;
  const [newer, older] =
    last.kind === 'vote' ? [candidateEntry, voterEntry] : [voterEntry, candidateEntry];
  return {
    verdict:
      last.kind === 'vote'
        ? `${names} ${had} for ${candidate}.`
        : `${names} ${many ? 'refuse' : 'refuses'} ${candidate}.`,
    voterEntry,
    candidate: candidateEntry,
    criterion: newer.term > older.term ? 'later term' : 'longer log',
    candidateWins: last.kind === 'vote',
  };
}

function getVoteReply({ state, events }: RaftFrame) {
  const [event] = events;
  if (event?.kind !== 'vote' && event?.kind !== 'refuse') return null;
  const { kind, server, from } = event;
  const [own, theirs] = [state.servers[server]!.log, state.servers[from]!.log];
  const ignoresLogs = state.config.broken === 'vote-for-any-log';
  if (ignoresLogs || own.length === 0 || theirs.length === 0) return null;
  const voterEntry = getEntryView(own, own.length, state.servers.length);
  const candidate = getEntryView(theirs, theirs.length, state.servers.length);
  const followsRule = state.config.broken !== 'longest-log-wins';
  return voterEntry.id === candidate.id
    ? null
    : { kind, server, from, voterEntry, candidate, followsRule };
}
