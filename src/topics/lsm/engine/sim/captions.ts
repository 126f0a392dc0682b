import { UNTIL_FULL } from './client.ts';
import { describeCompaction, describeFlush, describeMerge } from './compaction-captions.ts';
import { formatMicros, formatUngroupedCount, joinWithAnd } from './phrases.ts';
import type {
  Entry,
  Operation,
  ReadStep,
  ReadTrace,
  SimAction,
  SimEvent,
  SimState,
} from './types.ts';

/** Returns an action's label in the what-if menu. */
export function describeAction(state: SimState, action: SimAction): string {
  switch (action.type) {
    case 'put':
      return `Put key ${action.key}`;
    case 'delete':
      return `Delete key ${action.key}`;
    case 'insert':
      return 'Insert into the memtable';
    case 'acknowledge':
      return 'Acknowledge the write';
    case 'get':
      return action.snapshot === undefined
        ? `Get key ${action.key}`
        : `Get key ${action.key} at the snapshot of seq ${action.snapshot}`;
    case 'scan':
      return `Scan ${formatUngroupedCount(action.count, 'key')} from ${action.key}`;
    case 'operate':
      return describeOperation(action.operation);
    case 'next':
      return describeNext(action.operations ?? 1);
    case 'snapshot':
      return 'Take a snapshot';
    case 'release':
      return `Release the snapshot at seq ${action.seq}`;
    case 'crash':
      return 'Crash now';
    case 'recover':
      return 'Recover from the log';
    default:
      return describeBackground(state, action);
  }
}

function describeNext(operations: number): string {
  if (operations === 1) return 'Next operation';
  if (operations >= UNTIL_FULL) return 'Operations until the memtable is full';
  return `Next ${operations} operations`;
}

function describeOperation({ kind, key, count: keys }: Operation): string {
  if (kind === 'scan') return `Scan ${formatUngroupedCount(keys, 'key')} from ${key}`;
  if (kind === 'read-modify-write') return `Read, modify and write key ${key}`;
  return `${kind === 'put' ? 'Put' : kind === 'get' ? 'Get' : 'Delete'} key ${key}`;
}

function describeBackground({ job, immutable }: SimState, action: SimAction): string {
  switch (action.type) {
    case 'rotate':
      return 'Make the memtable immutable';
    case 'flush':
      return 'Start the flush';
    case 'pick':
      return 'Pick a compaction';
    case 'merge':
      if (action.entries === 'all') return 'Merge everything that is left';
      return action.entries === 1 ? 'Merge one entry' : `Merge ${action.entries} entries`;
    case 'install':
      if (job?.kind === 'flush') return 'Install the flushed table';
      return job?.decision.trivialMove ? 'Move the file down' : 'Install the outputs';
    default:
      return immutable !== null || job?.kind === 'flush'
        ? 'Flush in one step'
        : 'Run a background step at once';
  }
}

/** One or two sentences on what happened in a frame, and why. */
export function formatCaption(state: SimState, events: readonly SimEvent[]): string {
  if (events.length === 0) return describeInitialState(state);
  const wholeWrite = events.some(({ kind }) => kind === 'acknowledged') && events.length > 1;
  const sentences = wholeWrite
    ? describeWrite(events)
    : events.flatMap((event) => describeEvent(state, event, events));
  return sentences.join(' ');
}

function describeInitialState(state: SimState): string {
  if (state.seq === 0)
    return `An empty store: log ${state.wal.number} and a memtable wait for the first write.`;
  const levels = state.version.levels.flatMap((files, level) =>
    files.length === 0 ? [] : [`${formatUngroupedCount(files.length, 'file')} in level ${level}`],
  );
  const tree = levels.length === 0 ? 'the tree is empty' : `the tree has ${joinWithAnd(levels)}`;
  return `After ${formatUngroupedCount(state.seq, 'write')}, ${tree}.`;
}

/** A write in one frame, with what came before it in the same frame. */
function describeWrite(events: readonly SimEvent[]): string[] {
  const sentences: string[] = [];
  let entry: Entry | null = null;
  let logged = false;
  for (const event of events) {
    if (event.kind === 'slowed') sentences.push(describeSlowdown(event.files, event.micros));
    if (event.kind === 'read') sentences.push(describeRead(event.trace));
    if (event.kind === 'logged') logged = true;
    if (event.kind === 'acknowledged') entry = event.entry;
  }
  if (entry === null) return sentences;
  const stages = logged
    ? 'is logged, enters the memtable and is acknowledged'
    : 'enters the memtable and is acknowledged without having been logged';
  const what = entry.type === 'put' ? '' : ', a tombstone,';
  return [...sentences, `${getVerb(entry)} ${entry.key}: seq ${entry.seq}${what} ${stages}.`];
}

function getVerb(entry: Entry): string {
  return entry.type === 'put' ? 'Put' : 'Delete';
}

function describeSlowdown(files: number, micros: number): string {
  return `Level 0 has ${formatUngroupedCount(files, 'file')}, so the write first sleeps for ${formatMicros(micros)}.`;
}

function describeEvent(state: SimState, event: SimEvent, events: readonly SimEvent[]): string[] {
  switch (event.kind) {
    case 'logged':
      return [describeLogAppend(event.entry, state.wal.number)];
    case 'inserted':
      return [describeInsert(event.entry, events)];
    case 'acknowledged':
      return [
        `Seq ${event.entry.seq} is acknowledged: readers see it from now on, and the client may rely on it.`,
      ];
    case 'slowed':
      return [describeSlowdown(event.files, event.micros)];
    case 'waited':
      return [`Writes had waited ${formatMicros(event.micros)} for this.`];
    case 'read':
      return [describeRead(event.trace)];
    case 'batch':
      return [describeBatch(event)];
    case 'snapshot-taken':
      return [
        `A snapshot is taken at seq ${event.seq}: until it is released, the newest versions up to there stay readable.`,
      ];
    case 'snapshot-released':
      return [
        `The snapshot at seq ${event.seq} is released. The versions it held back go when a compaction next meets them.`,
      ];
    case 'crashed':
      return [describeCrash(event.lost, event.logged)];
    case 'recovered':
      return describeRecovery(event);
    case 'rotated':
    case 'flush-started':
    case 'flushed':
      return [describeFlush(state, event)];
    case 'merged':
    case 'cut':
      return describeMerge(state, event, events);
    default:
      return [describeCompaction(state, event)];
  }
}

function describeLogAppend(entry: Entry, log: number): string {
  const record = entry.type === 'put' ? 'the write' : 'a tombstone';
  return `${getVerb(entry)} ${entry.key}: ${record}, seq ${entry.seq}, goes to log ${log} first, so that a crash cannot lose it.`;
}

function describeInsert(entry: Entry, events: readonly SimEvent[]): string {
  const unlogged = !events.some(({ kind }) => kind === 'logged') && events.length > 1;
  if (unlogged) return `Key ${entry.key}, seq ${entry.seq}, enters the memtable unlogged.`;
  return `Key ${entry.key}, seq ${entry.seq}, enters the memtable in key order. Readers do not see it before it is acknowledged.`;
}

function describeBatch(event: Extract<SimEvent, { kind: 'batch' }>): string {
  const done = [
    event.puts > 0 ? formatUngroupedCount(event.puts, 'put') : null,
    event.deletes > 0 ? formatUngroupedCount(event.deletes, 'delete') : null,
    event.reads > 0 ? formatUngroupedCount(event.reads, 'read') : null,
  ].filter((part) => part !== null);
  const slept =
    event.slowdowns > 0
      ? ` Level 0 is near its limit, so ${formatUngroupedCount(event.slowdowns, 'write')} slept first.`
      : '';
  const why = {
    count: 'are done',
    full: 'are done, and the memtable is full',
    background: 'are done by the time the background thread is ready for its next step',
    over: 'are done, and the workload is over',
  }[event.ended];
  return `${joinWithAnd(done)} ${why}.${slept}`;
}

function describeRead(trace: ReadTrace): string {
  const places = formatUngroupedCount(trace.steps.length, 'place');
  const at = trace.snapshot === null ? '' : ` at the snapshot of seq ${trace.snapshot}`;
  if (trace.kind === 'scan')
    return `Scan from ${trace.key}: ${formatUngroupedCount(trace.result.length, 'key')} from ${places}, passing over ${formatUngroupedCount(trace.skipped, 'hidden entry')}.`;
  const last = trace.steps.at(-1);
  if (last === undefined || last.outcome === 'absent')
    return `Get ${trace.key}${at}: not found after ${places}.`;
  const where = describeReadSource(last);
  return last.outcome === 'tombstone'
    ? `Get ${trace.key}${at}: a tombstone in ${where} says that it was deleted, so the search ends after ${places}.`
    : `Get ${trace.key}${at}: found in ${where}, seq ${trace.result[0]!.seq}, after looking in ${places}.`;
}

function describeReadSource(step: ReadStep): string {
  if (step.place === 'memtable') return 'the memtable';
  if (step.place === 'immutable') return 'the immutable memtable';
  return `file ${step.file} of level ${step.level}`;
}

function describeCrash(lost: number, logged: number): string {
  const memory =
    lost === 0
      ? 'The store crashes with empty memtables'
      : `The store crashes: the memtables and their ${formatUngroupedCount(lost, 'write')} are gone`;
  const log = logged === 0 ? 'the log holds nothing to replay' : `the log still holds ${logged}`;
  return `${memory}; ${log}. Tables that were installed remain.`;
}

function describeRecovery(event: Extract<SimEvent, { kind: 'recovered' }>): string[] {
  const tables = event.tables.map(({ number }) => number);
  if (tables.length === 0) return ['Recovery finds nothing in the log; a new log is started.'];
  const files =
    tables.length === 1 ? `file ${tables[0]}` : `files ${joinWithAnd(tables.map(String))}`;
  const unanswered = event.unacknowledged.map(
    ({ key, seq }) =>
      `Seq ${seq} of key ${key} comes back too: it was logged, though never acknowledged.`,
  );
  return [
    `Recovery replays ${formatUngroupedCount(event.replayed, 'write')} from the log and flushes them as ${files} of level 0.`,
    ...unanswered,
  ];
}
