import { formatChange } from '#player/views/algorithm/step-notes.ts';
import { hasSameEntry } from '../../engine/derived.ts';
import { formatServer } from '../../engine/format.ts';
import { diffLog } from '../../engine/network/captions.ts';
import { countReplicas } from '../../engine/network/replication.ts';
import {
  getCommand,
  getQuorum,
  getSenderLog,
  getServer,
  listPeers,
} from '../../engine/network/state.ts';
import type {
  AppendEntries,
  DeliveryEvent,
  Message,
  NetworkState,
} from '../../engine/network/types.ts';
import { compare, type Notes } from './lines.ts';

function formatCommands(commands: readonly string[]): string {
  return commands.length > 3 ? `${commands.length} entries` : commands.join(', ') || 'none';
}

export function readBroadcast(
  notes: Notes,
  after: NetworkState,
  leader: number,
  cause: 'election' | 'write' | 'heartbeat',
): void {
  const { log, commit } = getServer(after, leader);
  notes.note('on-lead', `${formatServer(leader)}, ${cause}`);
  if (cause === 'write')
    notes.run('write', `${getCommand(after, log.at(-1)!, log.length)} at index ${log.length}`);
  const next = listPeers(after, leader).map((peer) => after.hosts[leader]!.nextIndex[peer]!);
  const distinct = new Set(next).size === 1 ? next.slice(0, 1) : next;
  notes.run('replicate');
  notes.run('name-previous', `nextIndex ${distinct.join(', ')}`);
  notes.run('name-entries', `commitIndex ${commit}`);
}

/** Reads the check of the entry before the new ones. Returns whether the request has passed it. */
function readPreviousEntry(
  notes: Notes,
  state: NetworkState,
  { before: { log }, outcome }: DeliveryEvent,
  request: Message<AppendEntries>,
): boolean {
  const { prevIndex } = request;
  if (prevIndex > log.length) {
    notes.run('no-previous', `none at ${prevIndex}: refuses`);
    return false;
  }
  notes.pass('no-previous', prevIndex === 0 ? 'prevIndex = 0' : `has index ${prevIndex}`);
  if (prevIndex === 0) return true;
  const [own, theirs] = [log, getSenderLog(state, request)].map(
    (each) => each[prevIndex - 1]!.term,
  );
  if (own === theirs) notes.pass('previous-term', `${own} = ${theirs}`);
  else {
    const terms = `${own} ≠ ${theirs}`;
    notes.runOrMiss('previous-term', `${terms}: refuses`, `${terms}: it would have refused`);
  }
  return outcome === 'accepted';
}

export function readEntries(
  notes: Notes,
  after: NetworkState,
  event: DeliveryEvent,
  request: Message<AppendEntries>,
): void {
  const { server, before, outcome } = event;
  const { from, prevIndex, lastIndex } = request;
  const now = getServer(after, server);
  notes.note('on-entries', `${formatServer(server)}, from ${formatServer(from)}`);
  if (outcome === 'rival-leader') {
    notes.run('rival', `leads term ${before.term}: ignores it`);
    return;
  }
  notes.pass('rival');
  // A candidate ignores the claim of an older term, even if it takes the entries.
  notes.run(
    'follow',
    now.role === 'follower' && before.role === 'follower'
      ? null
      : formatChange(before.role, now.role),
  );
  if (!readPreviousEntry(notes, after, event, request)) return;

  const { truncated, appended } = diffLog(after, event);
  const sent = getSenderLog(after, request);
  const conflict =
    before.log.findIndex(
      (_, i) => i >= prevIndex && i < lastIndex && !hasSameEntry(before.log, sent, i + 1),
    ) + 1;
  if (conflict > 0) notes.runOrMiss('only-conflict', `at index ${conflict}`, null);
  else if (truncated.length === 0) notes.pass('only-conflict', 'no conflict');
  else notes.note('only-conflict', `it would have kept ${formatCommands(truncated)}`);
  if (truncated.length > 0) notes.run('truncate', formatCommands(truncated));
  notes.run('append', formatCommands(appended));
  if (appended.length > 0) notes.runOrMiss('log-on-disk', null, 'it would have stored them first');
  notes.run('confirm', `n = ${lastIndex}`);
  notes.run('adopt-commit', formatChange(before.commit, now.commit));
}

export function readAppendReply(
  notes: Notes,
  before: NetworkState,
  after: NetworkState,
  { server: leader, message: { from }, outcome }: DeliveryEvent,
): void {
  const formatField = (field: 'nextIndex' | 'matchIndex'): string =>
    formatChange(before.hosts[leader]![field][from]!, after.hosts[leader]![field][from]!);
  notes.note('on-reply', `${formatServer(leader)}, from ${formatServer(from)}`);
  if (outcome === 'retry') {
    notes.run('retry', formatField('nextIndex'));
    return;
  }
  notes.pass('retry');
  notes.run('match', `matchIndex ${formatField('matchIndex')}`);

  const { log, term, commit } = getServer(after, leader);
  const earlier = getServer(before, leader).commit;
  const quorum = getQuorum(after);
  const highest = log.findLastIndex((_, i) => countReplicas(after, leader, i + 1) >= quorum) + 1;
  if (highest <= earlier) {
    const copies = `index ${commit + 1} is on ${countReplicas(after, leader, commit + 1)} of ${quorum}`;
    notes.run('stored', log.length > commit ? copies : 'nothing new');
    return;
  }
  notes.run('stored', `i = ${highest}`);
  const entryTerm = log[highest - 1]!.term;
  const terms = `term ${compare(entryTerm, term)}`;
  if (entryTerm === term) notes.pass('own-term', terms);
  else notes.runOrMiss('own-term', `${terms}: waits`, `${terms}: it would have waited`);
  if (commit > earlier) notes.run('commit', formatChange(earlier, commit));
}
