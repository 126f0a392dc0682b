import { formatCount } from '#core/format.ts';
import {
  getKeeper,
  getUpdateAuthor,
  hasLogEntry,
  listTakenSeats,
  listVanishedSeats,
} from './facts.ts';
import { listNewLosses } from './lost-bookings.ts';
import { findNetworkAction } from './network.ts';
import { compareScreens, listPendingOverwrites, listReruns, type UpdateEvent } from './rebase.ts';
import { getScreen } from './state.ts';
import type { Change, ClientId, SyncEvent, SyncState } from './types.ts';
import {
  describeFreedSeat,
  describeQuery,
  describeVariantEvent,
  INTRODUCTIONS,
} from './variant-captions.ts';
import {
  formatChangeNumber,
  formatIntent,
  formatPayload,
  formatRange,
  formatSeat,
  formatSeats,
  formatWrite,
  NAMES,
  POSSESSIVES,
} from './wording.ts';

/** Describes the result of an intent, as a verb phrase. */
function describeResult({ op, client, write }: Change): string {
  if (!write) return op === 'any' ? 'finds no free seat' : 'has no effect any more';
  const seat = formatSeat(write.seat);
  return op === 'cancel' ? `frees ${seat}` : `gives ${NAMES[client]} ${seat}`;
}

function describeAppend(state: SyncState, client: ClientId, count: number): string {
  const { log, config, protocol } = state;
  const name = NAMES[client];
  const last = log.at(-1)!;
  const losses = listNewLosses(state, log.length - count);
  if (losses.length > 1) {
    const seats = formatSeats(losses.map(({ seat }) => seat));
    return protocol.ordersByClock
      ? `Both phones wrote ${seats}. For each seat, Automerge keeps only one of the writes.`
      : `The server stores ${name}’s writes without a check, which overwrites the bookings of ${seats}.`;
  }
  const [lost] = losses;
  if (lost) {
    const { seat, loser } = lost;
    const winner = lost.winner!;
    if (!protocol.ordersByClock)
      return `The server stores “${formatWrite(winner.write!)}” without a check, which overwrites ${NAMES[loser.client]}’s booking.`;
    const keeper = getKeeper(state, lost);
    if (keeper === null) return describeFreedSeat(lost);
    const reason =
      winner.clock > loser.clock
        ? 'that write has the higher counter'
        : 'the authors’ IDs break the tie';
    return `Both phones wrote ${formatSeat(seat)}. Automerge keeps ${NAMES[keeper]}’s write, because ${reason}.`;
  }
  if (count > 1)
    return `The server applies ${count} changes from ${name}, and appends them to its log.`;
  if (log.slice(0, -1).some((each) => each.client === client && each.id === last.id))
    return `The server does not check for duplicates, so it applies ${formatChangeNumber(client, last.id)} change a second time.`;
  return config.sends === 'intent'
    ? `The server runs “${formatIntent(last)}”, which ${describeResult(last)}, and appends the change to its log.`
    : `The server receives the write “${formatWrite(last.write!)}”, and appends it to the log.`;
}

/** Describes a rebase that reruns intents. */
function describeRerun(state: SyncState, event: UpdateEvent): string {
  const { client } = event;
  const other = client === 0 ? 1 : 0;
  const phone = `${NAMES[client]}’s phone`;
  const reruns = listReruns(state, event);
  if (reruns.length === 0)
    return `${phone} rebases: it applies ${NAMES[other]}’s change and reruns its pending changes, with the same result.`;
  const { change } = reruns[0]!;
  const bookings = reruns.filter((each) => each.change.op !== 'cancel');
  const former = bookings.flatMap(({ formerSeat }) => formerSeat ?? []);
  const gained = bookings.flatMap(({ seat }) => seat ?? []);
  const failedCount = bookings.length - gained.length;
  const taken = listTakenSeats(state, event);
  if (bookings.length === 0)
    return `${phone} rebases: it reruns “${formatIntent(change)}”, which ${describeResult(change)}.`;
  if (gained.length === 0) {
    const failure = failedCount > 1 ? 'bookings fail when they are' : 'booking fails when it is';
    const cause = taken.length > 0 ? `${NAMES[other]} has taken ${formatSeats(taken)}, so ` : '';
    return `${phone} rebases: ${cause}${NAMES[client]}’s pending ${failure} rerun.`;
  }
  if (bookings.length === 1 && taken.length > 0)
    return `${phone} learns that ${NAMES[other]} has ${formatSeats(taken)}. It reruns “${formatIntent(change)}” (a rebase), and now predicts ${formatSeats(gained)}.`;
  const predicts = `${phone} rebases, and now predicts ${formatSeats(gained)}`;
  if (failedCount > 0)
    return `${predicts}. ${formatCount(failedCount, 'other booking fails', 'other bookings fail')}.`;
  return former.length > 0 ? `${predicts} instead of ${formatSeats(former)}.` : `${predicts}.`;
}

function describeRebase(state: SyncState, event: UpdateEvent): string {
  const { client } = event;
  const [name, other] = [NAMES[client], NAMES[client === 0 ? 1 : 0]];
  if (state.protocol.ordersByClock) {
    const { lost } = compareScreens(state, event);
    const [writes, win] = lost.length > 1 ? ['writes', 'win'] : ['write', 'wins'];
    return lost.length > 0
      ? `${name}’s phone receives ${other}’s ${writes} to ${formatSeats(lost)}, which ${win} over ${name}’s own ${writes}.`
      : `${name}’s phone merges ${other}’s changes with its own pending changes.`;
  }
  if (state.config.sends === 'intent') return describeRerun(state, event);
  const overwrites = listPendingOverwrites(state, event);
  const start = `${name}’s phone rebases: it applies ${other}’s`;
  if (overwrites.length === 0) return `${start} change, and then its own pending writes again.`;
  return overwrites.length > 1
    ? `${start} bookings, then overwrites ${formatSeats(overwrites.map(({ seat }) => seat))} with its pending writes.`
    : `${start} booking, then overwrites that booking with the pending write “${formatWrite(overwrites[0]!.winner!.write!)}”.`;
}

function describeUpdate(state: SyncState, event: UpdateEvent): string {
  const { client, formerScreen, formerCursor, confirmedCount } = event;
  const name = NAMES[client];
  const { cursor } = state.clients[client];
  const screen = getScreen(state, client);
  const entries = cursor > formerCursor + 1 ? 'new log entries' : 'a new log entry';
  const start = `${name}’s phone receives ${entries}`;
  const { gained } = compareScreens(state, event);
  const lost = listVanishedSeats(state, event);
  const [bookings, disappear] =
    lost.length > 1 ? ['bookings', 'disappear'] : ['booking', 'disappears'];
  if (lost.length > 0)
    return gained.length > 0
      ? `${name}’s phone is updated, and shows ${name} in ${formatSeats(gained)} instead of ${formatSeats(lost)}.`
      : `${start}. ${name}’s ${bookings} of ${formatSeats(lost)} ${disappear} without an error.`;
  if (confirmedCount > 0)
    return `${name}’s phone receives ${POSSESSIVES[client]} own ${confirmedCount > 1 ? 'changes' : 'change'} back from the server, so ${confirmedCount > 1 ? 'those changes are' : 'that change is'} no longer pending.`;
  if (cursor === formerCursor)
    return `${name}’s phone learns from the server that there are no new log entries.`;
  if (gained.length > 0) return `${start}, and ${name} appears in ${formatSeats(gained)}.`;
  if (screen === formerScreen) return `${start}, but the seats on its screen stay the same.`;
  return `${start} from the server, and now shows ${NAMES[getUpdateAuthor(state, event)]}’s change.`;
}

function describeAck(state: SyncState, event: Extract<SyncEvent, { kind: 'ack' }>): string {
  const { client, id, isRejected } = event;
  const phone = `${NAMES[client]}’s phone`;
  const { pending } = state.clients[client];
  if (isRejected)
    return `${phone} learns that its push was rejected, because the phone was missing the latest log entry.`;
  const isElectric = state.config.system === 'electric';
  const gets = `${phone} gets ${isElectric ? '“200 OK”' : 'an acknowledgement'}`;
  if (!hasLogEntry(state, client, id))
    return state.config.dropOnAck
      ? `${gets}, and drops its pending change before Electric delivers it.`
      : `${gets}. The change stays pending until its log entry arrives.`;
  if (isElectric)
    return `${gets}. It already has the log entry, so the change is no longer pending.`;
  return pending.some(({ change }) => change.id === id)
    ? `${gets}. The change stays pending until the server’s next update.`
    : `${gets}. Nothing changes, because it already has the log entry.`;
}

function describeEvent(state: SyncState, event: SyncEvent): string {
  const { client } = event;
  const { config, log } = state;
  const { pending, up, running, cursor } = state.clients[client];
  const name = NAMES[client];
  switch (event.kind) {
    case 'edit': {
      const { op, write } = pending.at(-1)!.change;
      const seat = formatSeat(write!.seat);
      return op === 'any'
        ? `${name} presses “Book any seat”. ${name}’s phone shows ${seat} at once, before the server has confirmed it.`
        : `${name} ${op}s ${seat}. ${name}’s phone shows the result at once, before the server has confirmed it.`;
    }
    case 'push': {
      const request = up.at(-1)!;
      return request.kind === 'push' && event.count === 1
        ? `${name}’s phone sends its pending change to the server. The message says “${formatPayload(request.changes[0]!, config.sends)}”.`
        : `${name}’s phone sends ${formatCount(event.count, 'pending change')} to the server.`;
    }
    case 'offline':
      return `${name}’s phone goes offline. ${name} can still book seats, but no message gets through.`;
    case 'online':
      return `${name}’s phone reconnects, and asks the server for the log entries that it has missed.`;
    case 'answer':
      return log.length > cursor
        ? `The server answers ${name}’s phone by sending the log entries that the phone does not have yet.`
        : `The server tells ${name}’s phone that there are no new log entries.`;
    case 'hold':
      return `The server has no new log entry for ${name}, so it keeps ${POSSESSIVES[client]} request open until it has one.`;
    case 'reject':
      return `The server rejects ${name}’s push, because ${POSSESSIVES[client]} phone had not yet received the latest log entry.`;
    case 'duplicate':
      return `The server has already applied ${formatChangeNumber(client, event.id)} change, so it skips the duplicate.`;
    case 'append':
      return describeAppend(state, client, event.count);
    case 'begin':
      return `The server starts ${name}’s ${running!.change.op === 'cancel' ? 'cancellation' : 'booking'} as a mutation, which reads ${formatRange(running!.readSet)} but does not commit yet.`;
    case 'retry':
      return `${name}’s mutation cannot commit, because ${formatSeat(event.seat)} changed after the mutation read it. The server reruns the mutation.`;
    case 'queue':
      return event.job === 'query'
        ? `A sync worker, which serves ${name}’s WebSocket, adds the query to ${POSSESSIVES[client]} subscriptions.`
        : `${name}’s sync worker takes the mutation from the WebSocket, and queues it for the function runner.`;
    case 'query':
      return describeQuery(event);
    case 'commit':
      return `The seats that ${name}’s mutation read are unchanged, so the mutation commits and ${describeResult(log.at(-1)!)}.`;
    case 'poke':
      return event.startsPull
        ? `${name}’s phone receives a poke, a notice that something has changed, and asks for the changes.`
        : `${name}’s phone receives a poke, but has already asked for the changes.`;
    case 'ack':
      return describeAck(state, event);
    case 'ignore':
      return `${name}’s phone ignores the server’s update, because that update does not include ${POSSESSIVES[client]} latest change.`;
    case 'rebase':
      return describeRebase(state, event);
    case 'update':
      return describeUpdate(state, event);
  }
}

export function caption(state: SyncState, [event]: readonly SyncEvent[]): string {
  if (event) return describeVariantEvent(state, event) ?? describeEvent(state, event);
  if (state.config.variant) return INTRODUCTIONS[state.config.variant];
  return findNetworkAction(state)
    ? 'Ada has pressed “Book any seat”. Her phone shows seat 1, but has not sent the change yet.'
    : 'All seats are free. Take one phone offline, press “Book any seat” on both phones, and then reconnect.';
}
