import { formatChange } from '#player/views/algorithm/step-notes.ts';
import { getLastEntry, isUpToDate, listServers } from '../../engine/derived.ts';
import { formatServer } from '../../engine/format.ts';
import { listUnanswered } from '../../engine/network/election.ts';
import { getQuorum, getServer } from '../../engine/network/state.ts';
import type {
  DeliveryEvent,
  Message,
  NetworkState,
  RequestVote,
} from '../../engine/network/types.ts';
import { NONE } from '../../engine/types.ts';
import { compare, type Notes } from './lines.ts';
import { readBroadcast } from './replication.ts';

const formatList = (servers: readonly number[]): string => servers.map(formatServer).join(', ');

/** Reads an election timeout, or a repetition of its requests. */
export function readTimeout(
  notes: Notes,
  before: NetworkState,
  after: NetworkState,
  server: number,
): void {
  const [old, now] = [getServer(before, server).term, getServer(after, server).term];
  notes.note('on-timeout', formatServer(server));
  if (now > old) {
    notes.run('candidate');
    notes.run('stand', `term ${formatChange(old, now)}`);
    notes.run('term-on-disk');
    notes.runOrMiss('vote-on-disk', null, null);
  }
  notes.run(
    'request-votes',
    `${now > old ? 'to' : 'again to'} ${formatList(listUnanswered(after, server))}`,
  );
}

export function readVoteRequest(
  notes: Notes,
  { server, before, outcome }: DeliveryEvent,
  { from, term, lastEntry: theirs }: Message<RequestVote>,
): void {
  notes.note('on-request-vote', `${formatServer(server)}, from ${formatServer(from)}`);
  const vote = term > before.term ? NONE : before.vote;
  const ballot = vote === NONE ? 'no vote yet' : `voted for ${formatServer(vote)}`;
  if (outcome === 'already-voted') {
    notes.run('voted', `${ballot}: refuses`);
    return;
  }
  notes.pass('voted', ballot);

  const own = getLastEntry(before.log);
  const byTerm = `last term ${compare(theirs.term, own.term)}`;
  const byLength = `length ${compare(theirs.index, own.index)}`;
  const reason = theirs.term === own.term || notes.isStruck('last-terms') ? byLength : byTerm;
  const isGranted = outcome === 'granted';
  const wouldGrant = isUpToDate(theirs, own, null);
  const correction =
    wouldGrant === isGranted
      ? null
      : `${theirs.term === own.term ? byLength : byTerm}: it would have ${wouldGrant ? 'voted' : 'refused'}`;
  if (notes.isStruck('behind')) notes.note('behind', correction);
  else {
    if (isGranted) notes.pass('behind', reason);
    else notes.run('behind', `${reason}: refuses`);
    if (notes.isStruck('last-terms')) notes.note('last-terms', correction);
    else if (isGranted) notes.pass('last-terms', reason === byTerm ? null : byTerm);
    else notes.run('last-terms', reason === byTerm ? null : byTerm);
  }
  if (!isGranted) return;
  notes.run('vote', `for ${formatServer(from)}`);
  notes.runOrMiss('vote-on-disk', null, 'it would have stored the vote');
}

export function readVoteReply(notes: Notes, after: NetworkState, event: DeliveryEvent): void {
  const { server, message, before, outcome } = event;
  const voters = listServers(after.hosts[server]!.votes);
  const answer = outcome === 'denied' ? 'refused by' : 'vote of';
  notes.note('on-vote', `${formatServer(server)}, ${answer} ${formatServer(message.from)}`);
  notes.run('count', formatList(voters));
  const tally = `${voters.length} of ${getQuorum(after)}`;
  if (outcome !== 'elected') {
    notes.pass('majority', tally);
    return;
  }
  notes.run('majority', tally);
  const { length } = before.log;
  notes.run('lead', `nextIndex = ${length + 1}`);
  const missed = length > 0 ? 'it would have appended one' : null;
  notes.runOrMiss('no-op', length > 0 ? `at index ${length + 1}` : 'log is empty', missed);
  readBroadcast(notes, after, server, 'election');
}
