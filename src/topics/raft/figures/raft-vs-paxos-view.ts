import type { Frame } from '#core/engine.ts';
import { type EntryView, getEntryView, listCommittedEntries } from '../engine/board/entries.ts';
import { formatServer } from '../engine/format.ts';
import { getValueLetter } from '../engine/raft-vs-paxos/captions.ts';
import { listChosenVotes, listVotes, type PaxosVote } from '../engine/raft-vs-paxos/paxos-votes.ts';
import type {
  RaftVsPaxosAction,
  RaftVsPaxosEvent,
  RaftVsPaxosState,
} from '../engine/raft-vs-paxos/types.ts';

export type RaftVsPaxosFrame = Frame<RaftVsPaxosState, RaftVsPaxosAction, RaftVsPaxosEvent>;

/** An entry or a vote, in the column of the term or ballot that is written on it. */
interface PlacedEntry {
  readonly name: string;
  /** `name` (shared-element ID) of the entry that this one was just copied from. */
  readonly from: string | undefined;
  readonly entry: EntryView;
  readonly state: 'held' | 'lost';
  readonly isCommitted: boolean;
}

interface RowView {
  readonly server: number;
  readonly name: string;
  readonly crashed: boolean;
  /** Current term or promised ballot, drawn as a bar; older messages are rejected. */
  readonly currentTerm: number;
  /** Term that the server leads; `null` unless it is the newest leader and running. */
  readonly leaderTerm: number | null;
  readonly entries: readonly PlacedEntry[];
}

export interface SideView {
  readonly id: 'raft' | 'paxos';
  readonly title: string;
  /** Column heading: “term” or “ballot”. */
  readonly column: string;
  /** Status line for the value that a majority holds. */
  readonly status: string;
  readonly rows: readonly RowView[];
}

/** `frames` go from the first to the one that is shown. */
export function createSideViews(
  frames: readonly RaftVsPaxosFrame[],
): readonly [SideView, SideView] {
  return [raftSide(frames), paxosSide(frames.at(-1)!)];
}

const isIn = (servers: number, server: number) => ((servers >>> server) & 1) === 1;

/** Returns the shared-element ID of the sender’s copy of an entry just received. */
function getCopySource(
  { events: [event] }: RaftVsPaxosFrame,
  side: string,
  server: number,
  entryId: string,
) {
  const isReceiver = event?.action.type === 'take' && event.action.server === server;
  return isReceiver ? `${side} ${entryId} ${event.action.from}` : undefined;
}

/** Lists the last entry that a server once had and has no longer, if there is one. */
function listLastTruncated(
  frames: readonly RaftVsPaxosFrame[],
  server: number,
): readonly EntryView[] {
  const logs = frames.map(({ state }) => {
    const { servers } = state.raft;
    return servers[server]!.log.map((_, i, log) => getEntryView(log, i + 1, servers.length));
  });
  const kept = new Set(logs.at(-1)!.map(({ id }) => id));
  return logs
    .flat()
    .filter(({ id }) => !kept.has(id))
    .slice(-1);
}

function raftSide(frames: readonly RaftVsPaxosFrame[]): SideView {
  const frame = frames.at(-1)!;
  const { raft, crashed } = frame.state;
  const { servers } = raft;
  const truncated = servers.map((_, server) => listLastTruncated(frames, server));
  const committed = listCommittedEntries(raft);
  const newest = Math.max(...servers.map(({ role, term }) => (role === 'leader' ? term : 0)));
  const placeEntry = (server: number, entry: EntryView, state: 'held' | 'lost'): PlacedEntry => ({
    name: `raft ${entry.id} ${server}`,
    from: state === 'held' ? getCopySource(frame, 'raft', server, entry.id) : undefined,
    entry,
    state,
    isCommitted: committed.some(({ id }) => id === entry.id),
  });
  const logs = servers.map(({ log }) =>
    log.map((_, i) => getEntryView(log, i + 1, servers.length)),
  );
  const copies = logs.flat().map(({ text, name }) => text || name);
  const majorityEntry = copies.find(
    (name) => copies.filter((other) => other === name).length * 2 > servers.length,
  );
  const saved = committed.find(({ text }) => text);
  return {
    id: 'raft',
    title: 'Raft',
    column: 'term',
    status: saved
      ? `${saved.text} is committed`
      : majorityEntry
        ? `${majorityEntry} on a majority, not committed`
        : '',
    rows: servers.map(({ term, role }, server) => ({
      server,
      name: formatServer(server),
      crashed: isIn(crashed, server),
      currentTerm: term,
      leaderTerm: role === 'leader' && term === newest && !isIn(crashed, server) ? term : null,
      entries: [
        ...truncated[server]!.map((entry) => placeEntry(server, entry, 'lost')),
        ...logs[server]!.map((entry) => placeEntry(server, entry, 'held')),
      ],
    })),
  };
}

function paxosSide(frame: RaftVsPaxosFrame): SideView {
  const { state } = frame;
  const { paxos, raft, crashed } = state;
  const chosen = listChosenVotes(state);
  const proposed = paxos.messages.flatMap((m) => (m.type === '2a' ? [m.ballot + 1] : []));
  const newest = Math.max(0, ...proposed);
  const toEntryView = ({ value, term }: PaxosVote): EntryView => {
    const text = getValueLetter(value);
    const tone = (['blue', 'green', 'red'] as const)[value]!;
    return { id: `${value}-${term}`, tone, text, term, name: text };
  };
  return {
    id: 'paxos',
    title: 'Paxos',
    column: 'ballot',
    status: chosen[0] ? `${getValueLetter(chosen[0].value)} is chosen` : '',
    rows: raft.servers.map((_, server) => ({
      server,
      name: formatServer(server),
      crashed: isIn(crashed, server),
      currentTerm: paxos.maxBal[server]! + 1,
      leaderTerm:
        raft.termRecords[newest - 1]?.[server]?.voteRequest && !isIn(crashed, server)
          ? newest
          : null,
      entries: listVotes(state, server).map((vote) => {
        const entry = toEntryView(vote);
        return {
          name: `paxos ${entry.id} ${server}`,
          from: getCopySource(frame, 'paxos', server, entry.id),
          entry,
          state: 'held',
          isCommitted: chosen.some(({ term }) => term === vote.term),
        };
      }),
    })),
  };
}
