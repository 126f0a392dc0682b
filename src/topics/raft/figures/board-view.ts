import type { Frame } from '#core/engine.ts';
import { type EntryView, getEntryView, listCommittedEntries } from '../engine/board/entries.ts';
import { getTermRecord, listServers } from '../engine/derived.ts';
import { formatServer } from '../engine/format.ts';
import type { RaftAction, RaftEvent, RaftState } from '../engine/types.ts';

export type RaftFrame = Frame<RaftState, RaftAction, RaftEvent>;

/** CSS pixels, from the top of a column. */
export const HEIGHT = 298;
/** Machine geometry in CSS pixels; `line` is the divider above its term and log. */
export const MACHINE = { width: 110, top: 46, line: 141, bottom: 248 } as const;
export const WIRE_Y = 276;
/** Centre of the lowest entry; `PITCH` is the distance to the next. */
const FIRST_ENTRY_Y = 214;
const PITCH = 33;
/** Entry positions for logs of more than two entries. */
const COMPACT = { lowest: 220, pitch: 22 };
export const isCompact = ({ config }: RaftState): boolean => config.places > 2;

/** An entry in a log, or one that has been cut off and lies on the wire. */
interface PlacedEntry {
  readonly entry: EntryView;
  readonly name: string;
  /** `name` (shared-element ID) of the entry that this one was just copied from. */
  readonly from: string | undefined;
  readonly y: number;
  readonly state: 'held' | 'lost';
  readonly isCommitted: boolean;
}

interface RejectedRequestView {
  readonly name: string;
  readonly text: string;
  readonly from: string;
  readonly to: 'left' | 'right';
}

export interface ServerView {
  readonly server: number;
  readonly name: string;
  readonly term: number;
  readonly gaze: readonly [across: number, down: number];
  /** Leader’s hat: `on` for the newest leader, `old` for a stale one. */
  readonly hat: 'on' | 'old' | null;
  /** Other servers that voted for this candidate; `null` in other roles. */
  readonly votes: readonly number[] | null;
  readonly entries: readonly PlacedEntry[];
  /** Vote requests that this server denied in the last election. */
  readonly rejectedRequests: readonly RejectedRequestView[];
  /** Entry that has just passed this server on the wire. */
  readonly trail: EntryView | null;
}

/** `frames` go from the first to the one that is shown. */
export function createServerViews(frames: readonly RaftFrame[]): readonly ServerView[] {
  const frame = frames.at(-1)!;
  const { servers } = frame.state;
  const [event] = frame.events;
  const leading = servers.filter(({ role }) => role === 'leader').map(({ term }) => term);
  const committedIds = new Set(listCommittedEntries(frame.state).map(({ entry }) => entry.id));
  const truncated = listTruncatedEntries(frames, committedIds);
  return servers.map(({ term, role, log }, server) => {
    const held = log.map((_, i) => placeEntry(frame, server, i + 1, committedIds));
    const lost = truncated[server]!.map((entry) => ({
      entry,
      name: `entry ${entry.id} ${server}`,
      from: undefined,
      y: WIRE_Y,
      state: 'lost' as const,
      isCommitted: committedIds.has(entry.id),
    }));
    return {
      server,
      name: formatServer(server),
      term,
      gaze: getGaze(server, event),
      hat: role !== 'leader' ? null : term === Math.max(...leading) ? 'on' : 'old',
      votes: role === 'candidate' ? listVoters(frame.state, server) : null,
      entries: [...lost, ...held],
      rejectedRequests: listRejectedRequests(frames, server),
      trail: lost.length > 0 ? null : trailAt(frame, server),
    };
  });
}

function listVoters(state: RaftState, server: number): readonly number[] {
  const { votes } = getTermRecord(state, state.servers[server]!.term, server);
  return listServers(votes).filter((voter) => voter !== server);
}

function placeEntry(
  frame: RaftFrame,
  server: number,
  index: number,
  committedIds: ReadonlySet<string>,
): PlacedEntry {
  const { servers } = frame.state;
  const entry = getEntryView(servers[server]!.log, index, servers.length);
  const [event] = frame.events;
  const copied = event?.kind === 'append' && event.server === server;
  return {
    entry,
    name: `entry ${entry.id} ${server}`,
    from: copied ? `entry ${entry.id} ${event.from}` : undefined,
    y: isCompact(frame.state)
      ? COMPACT.lowest - COMPACT.pitch * (index - 1)
      : FIRST_ENTRY_Y - PITCH * (index - 1),
    state: 'held',
    isCommitted: committedIds.has(entry.id),
  };
}

/**
 * Returns a machine’s gaze: the acting server faces the sender, and the others face the acting
 * server.
 */
function getGaze(server: number, event: RaftEvent | undefined): readonly [number, number] {
  if (!event) return [0, 0];
  if (event.server !== server) return [Math.sign(event.server - server), 0];
  if (event.kind === 'append') return [0, 0.8];
  return 'from' in event ? [Math.sign(event.from - server), 0] : [0, 0];
}

/** Lists at most one truncated entry per server: the last committed one, or else the last. */
export function listTruncatedEntries(
  frames: readonly {
    readonly state: RaftState;
    readonly action: { readonly server: number } | null;
  }[],
  committedIds: ReadonlySet<string> = new Set(),
): readonly (readonly EntryView[])[] {
  const { servers } = frames[0]!.state;
  let truncated: readonly (readonly EntryView[])[] = servers.map(() => []);
  for (const [i, { state, action }] of frames.slice(1).entries()) {
    if (!action) continue;
    const { server } = action;
    const toViews = (log: RaftState['servers'][number]['log']) =>
      log.map((_, at) => getEntryView(log, at + 1, servers.length));
    const now = new Set(toViews(state.servers[server]!.log).map(({ id }) => id));
    const gone = toViews(frames[i]!.state.servers[server]!.log).filter(({ id }) => !now.has(id));
    const last = gone.findLast(({ id }) => committedIds.has(id)) ?? gone.at(-1);
    const kept = last ? [last] : truncated[server]!.filter(({ id }) => !now.has(id));
    truncated = truncated.with(server, kept);
  }
  return truncated;
}

/** Returns the entry just replicated, if `server` is on its path from the leader. */
function trailAt({ state, events }: RaftFrame, server: number): EntryView | null {
  const [event] = events;
  if (event?.kind !== 'append' || event.upTo === 0) return null;
  const [first, last] = [event.from, event.server].toSorted((a, b) => a - b);
  if (server < first! || server > last! || server === event.from) return null;
  return getEntryView(state.servers[event.server]!.log, event.upTo, state.servers.length);
}

/** Denied requests stay on the wire until the next candidacy, election or event of this server. */
function listRejectedRequests(
  frames: readonly RaftFrame[],
  server: number,
): readonly RejectedRequestView[] {
  const since = frames.findLastIndex(
    ({ events: [event] }) => event?.kind === 'stand' || event?.kind === 'lead',
  );
  const last = frames
    .slice(since + 1)
    .map(({ events }) => events[0])
    .findLast((event) => event?.server === server);
  if (last?.kind !== 'refuse') return [];
  const { from, term } = last;
  return [
    {
      name: `request ${term} ${server}`,
      text: `vote ${formatServer(from)}?`,
      from: `ballot ${from}`,
      to: from < server ? 'right' : 'left',
    },
  ];
}
