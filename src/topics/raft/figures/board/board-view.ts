import type { Frame } from '#core/engine.ts';
import { formatCommand, getEntryView } from '../../engine/board/entries.ts';
import { getLatestConfig, getTermRecord, listReplicas, listServers } from '../../engine/derived.ts';
import { formatServer } from '../../engine/format.ts';
import type { Entry, RaftAction, RaftEvent, RaftState } from '../../engine/types.ts';
import type {
  ClusterView,
  Comparison,
  EntryView,
  Quorum,
  ServerView,
} from '../cluster/cluster-view.ts';
import { createServerView, findTruncation } from '../cluster/servers.ts';

export type RaftFrame = Frame<RaftState, RaftAction, RaftEvent>;

export const listEntries = ({ servers }: RaftState, log: readonly Entry[]): readonly EntryView[] =>
  log.map((_, i) => {
    const { id, term, text } = getEntryView(log, i + 1, servers.length);
    return { id, term, command: formatCommand(text) };
  });

/** Counts servers towards each majority that `server` needs under its own membership. */
function listQuorums(
  state: RaftState,
  server: number,
  counted: readonly number[],
): readonly Quorum[] {
  const { log, term } = state.servers[server]!;
  const { voters, outgoing } = getLatestConfig(state, log);
  return [outgoing, voters]
    .filter((set) => set !== 0)
    .map(listServers)
    .map((members) => ({
      names: [...new Set([server, ...counted])]
        .filter((each) => members.includes(each))
        .map(formatServer),
      size: Math.floor(members.length / 2) + 1,
      term,
    }));
}

function createServer({ state, events: [event] }: RaftFrame, server: number): ServerView {
  const { role, term, log } = state.servers[server]!;
  const hasVotes = role === 'candidate' || (event?.kind === 'lead' && event.server === server);
  const { voters, outgoing } = getLatestConfig(state, log);
  const members = listServers(voters).map(formatServer).join('') + (outgoing ? '+' : '');
  return {
    ...createServerView(state.servers, server, listEntries(state, log)),
    votes: hasVotes
      ? listQuorums(state, server, listServers(getTermRecord(state, term, server).votes))
      : undefined,
    members: state.config.members ? members : undefined,
  };
}

/** Lists the copies that a leader knows of: the leader of this step, or else the newest. */
function listConfirmations({ state, events: [event] }: RaftFrame): ClusterView['confirmations'] {
  const { servers } = state;
  const byTerm = [...servers.keys()].toSorted((a, b) => servers[b]!.term - servers[a]!.term);
  const involved = event ? [event.kind === 'append' ? event.from : event.server] : [];
  const leader = [...involved, ...byTerm].find((each) => servers[each]!.role === 'leader');
  if (leader === undefined) return new Map();
  const known = event?.kind === 'commit' ? event.after : servers[leader]!.commit;
  return new Map(
    servers[leader]!.log.slice(known).map((_, i) => {
      const index = known + i + 1;
      return [index, listQuorums(state, leader, listReplicas(state, leader, index))];
    }),
  );
}

function findComparison({ state, events: [event] }: RaftFrame): Comparison | null {
  if (event?.kind === 'append' && event.apart) {
    const { from, server, after } = event;
    return { cells: [from, server].map((each) => [each, after]), hasPassed: false };
  }
  if (event?.kind !== 'vote' && event?.kind !== 'refuse') return null;
  const { server, from, term } = event;
  return {
    cells: [
      [from, getTermRecord(state, term, from).voteRequest!.index],
      [server, state.servers[server]!.log.length],
    ],
    hasPassed: event.kind === 'vote',
  };
}

export function createBoardView(frames: readonly RaftFrame[], index: number): ClusterView {
  const frame = frames[index]!;
  const { state } = frame;
  const servers = state.servers.map((_, server) => createServer(frame, server));
  const formerLogs = frames.slice(1, index + 1).flatMap(({ events: [event] }, before) => {
    if (event?.kind !== 'append') return [];
    const { log } = frames[before]!.state.servers[event.server]!;
    return [{ server: event.server, log: listEntries(state, log) }];
  });
  return {
    servers,
    acting: frame.events[0]?.server ?? null,
    columns: state.config.places,
    comparison: findComparison(frame),
    confirmations: listConfirmations(frame),
    isJoint: state.config.members === 'joint',
    truncation: findTruncation(servers, formerLogs),
  };
}
