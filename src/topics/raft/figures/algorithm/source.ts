import type { AlgorithmSource } from '#player/views/algorithm/source.ts';
import { StepNotes } from '#player/views/algorithm/step-notes.ts';
import { formatServer } from '../../engine/format.ts';
import type { networkEngine } from '../../engine/network/engine.ts';
import { RULE_TEXTS } from '../../engine/network/rule-texts.ts';
import { getServer, listCommands } from '../../engine/network/state.ts';
import type {
  DeliveryEvent,
  NetworkEvent,
  NetworkRule,
  NetworkState,
} from '../../engine/network/types.ts';
import { readTimeout, readVoteReply, readVoteRequest } from './election.ts';
import { ALWAYS_TRUNCATING_LINES, compare, LINES, type Notes } from './lines.ts';
import { readAppendReply, readBroadcast, readEntries } from './replication.ts';

/** Reads the checks that every message passes. Returns whether its handler runs. */
function readTerm(notes: Notes, { server, message, before, outcome }: DeliveryEvent): boolean {
  const terms = compare(message.term, before.term);
  notes.note('on-message', `${formatServer(server)} in term ${before.term}`);
  if (message.term > before.term) {
    notes.run('higher-term', `${terms}: adopts`);
    notes.run('term-on-disk');
  } else notes.pass('higher-term', terms);
  if (message.kind.endsWith('reply')) {
    const isLate = outcome === 'late' || outcome === 'newer-term';
    if (isLate) notes.run('late', 'ignores it');
    else notes.pass('late');
    return !isLate;
  }
  if (message.term >= before.term) notes.pass('lower-term');
  else notes.runOrMiss('lower-term', `${terms}: refuses`, `${terms}: it would have refused`);
  return outcome !== 'old-term';
}

function readDelivery(
  notes: Notes,
  before: NetworkState,
  after: NetworkState,
  event: DeliveryEvent,
): void {
  const { message } = event;
  if (!readTerm(notes, event)) return;
  if (message.kind === 'RequestVote') readVoteRequest(notes, event, message);
  else if (message.kind === 'AppendEntries') readEntries(notes, after, event, message);
  else if (message.kind === 'RequestVote reply') readVoteReply(notes, after, event);
  else readAppendReply(notes, before, after, event);
}

/** Notes what a crash has lost because it was not on disk. */
function readCrash(notes: Notes, before: NetworkState, after: NetworkState, server: number): void {
  const [old, now] = [getServer(before, server), getServer(after, server)];
  const name = formatServer(server);
  if (now.vote !== old.vote)
    notes.note('vote-on-disk', `${name} would have kept its vote for ${formatServer(old.vote)}`);
  const [lost] = listCommands(before, old.log, now.log.length);
  if (lost) notes.note('log-on-disk', `${name} would have kept ${lost}`);
}

function readEvent(
  notes: Notes,
  before: NetworkState,
  after: NetworkState,
  event: NetworkEvent,
): void {
  if (event.kind === 'deliver') readDelivery(notes, before, after, event);
  else if (event.kind === 'timeout' || event.kind === 'resend')
    readTimeout(notes, before, after, event.server);
  else if (event.kind === 'write' || event.kind === 'heartbeat')
    readBroadcast(notes, after, event.server, event.kind);
  else if (event.kind === 'crash') readCrash(notes, before, after, event.server);
}

/** The Algorithm view of `networkEngine`, in which one rule can be off at a time. */
export default {
  lines: LINES,
  selectLines: ({ config }) =>
    config.broken === 'cut-every-time' ? ALWAYS_TRUNCATING_LINES : LINES,
  read(before, { state, events: [event] }) {
    const notes: Notes = new StepNotes(LINES, (rule) => rule === state.config.broken);
    if (event) readEvent(notes, before, state, event);
    return notes;
  },
  rules: {
    getName: (rule) => RULE_TEXTS[rule as NetworkRule],
    isOn: ({ config }, rule) => rule !== config.broken,
    withRule: ({ config }, rule, isOn) => ({
      ...config,
      broken: isOn ? null : (rule as NetworkRule),
    }),
  },
} satisfies AlgorithmSource<typeof networkEngine>;
