import { getKeeper, hasChangesOfBoth } from './facts.ts';
import { formatVersion } from './http.ts';
import { type Loss, listNewLosses } from './lost-bookings.ts';
import { compareScreens } from './rebase.ts';
import { getChangeName, LETTERS, listHeads } from './seats.ts';
import { getScreen } from './state.ts';
import { hasRow } from './systems.ts';
import type { ClientId, SyncEvent, SyncState, Variant } from './types.ts';
import {
  formatIntent,
  formatRange,
  formatSeat,
  formatSeats,
  NAMES,
  POSSESSIVES,
} from './wording.ts';

export const INTRODUCTIONS: Readonly<Record<Variant, string>> = {
  workers: 'Ben has not opened the app yet. How will his phone learn of Ada’s booking?',
  http: 'The four seats are one HTTP resource. Ada’s phone has subscribed to it, and Ben’s is about to.',
  'row-replace':
    'One PostgreSQL row holds the seats as an Automerge document. Each UPDATE replaces that document.',
  'row-merge':
    'One PostgreSQL row holds the seats as an Automerge document. Each UPDATE merges a phone’s document into it.',
};

export function describeQuery(event: Extract<SyncEvent, { kind: 'query' }>): string {
  const { client, isFirst, staleSeats } = event;
  const name = NAMES[client];
  if (isFirst)
    return `The function runner runs ${name}’s query. The server sends the result, and keeps the read set: all four seats.`;
  return staleSeats.length > 0
    ? `The write to ${formatSeat(staleSeats.at(-1)!)} overlaps the read set of ${name}’s query, so the query reruns. Its result goes out.`
    : `No seat has changed, but ${name}’s phone needs a result that is as new as ${POSSESSIVES[client]} mutation.`;
}

function describeWorkerEvent(state: SyncState, event: SyncEvent): string | null {
  const { up, running, cursor } = state.clients[event.client];
  const name = NAMES[event.client];
  const request = up.at(-1);
  switch (event.kind) {
    case 'online':
      return `${name}’s phone opens a WebSocket, and subscribes to a query that lists the seats.`;
    case 'push':
      return request?.kind === 'push'
        ? `${name}’s phone sends the mutation “${formatIntent(request.changes[0]!)}” over its WebSocket.`
        : null;
    case 'begin':
      return `The function runner runs ${name}’s mutation on a snapshot. The mutation reads ${formatRange(running!.readSet)}, but has not committed yet.`;
    case 'commit': {
      const { write } = state.log.at(-1)!;
      return (
        write &&
        `${name}’s mutation commits to the log. Its write to ${formatSeat(write.seat)} overlaps each query’s read set.`
      );
    }
    case 'ack':
      return `${name}’s phone learns that the mutation has committed. Only a query’s result changes the screen.`;
    case 'update':
      return event.confirmedCount > 0
        ? `${name}’s phone receives a result that includes its mutation, which is therefore no longer pending.`
        : `${name}’s phone receives the query’s result for version ${cursor}, and shows it.`;
    default:
      return null;
  }
}

function describeHttpEvent(state: SyncState, event: SyncEvent): string | null {
  const { up, pending, cursor } = state.clients[event.client];
  const name = NAMES[event.client];
  const request = up.at(-1);
  switch (event.kind) {
    case 'online':
      return `${name}’s phone sends a GET with the header Subscribe, which asks for all future versions too.`;
    case 'answer':
      return 'The server answers with status 209 and the current seats. It keeps the response open for updates.';
    case 'push':
      return request?.kind === 'push'
        ? `${name}’s phone sends a PUT with a patch. Its headers name the new version, ${getChangeName(request.changes[0]!)}, and its parents.`
        : null;
    case 'append': {
      const heads = listHeads(state.log);
      return heads.length > 1
        ? `The server merges ${heads.join(' and ')}. Its update names both, as the version ${formatVersion(heads)}.`
        : `The server applies ${heads[0]}, and writes an update into each open response.`;
    }
    case 'ack':
      return `${name}’s PUT gets status 200. Updates arrive separately, in the open response to the GET.`;
    case 'ignore':
      return `${name}’s phone ignores the update, because its Parents header does not name the phone’s version, ${getChangeName(pending.at(-1)!.change)}.`;
    case 'update':
      return cursor === 0
        ? `${name}’s phone receives the four free seats, and keeps reading the open response.`
        : `${name}’s phone applies the update, and now has the version ${formatVersion(listHeads(state.log.slice(0, cursor)))}.`;
    default:
      return null;
  }
}

/** Describes a booking that Automerge has lost to a cancellation. */
export const describeFreedSeat = ({ seat, loser }: Loss): string =>
  `Both phones wrote ${formatSeat(seat)}. A cancellation wins, so the seat is free and ${NAMES[loser.client]}’s booking is lost.`;

function describeRowUpdate(state: SyncState, client: ClientId): string {
  const name = NAMES[client];
  const losses = listNewLosses(state, state.log.length - 1);
  const dropped = losses.filter(({ loser, winner }) => !winner && loser.client !== client);
  if (dropped.length > 0) {
    const seats = formatSeats(dropped.map(({ seat }) => seat));
    return `${name}’s UPDATE replaces the document with one that lacks ${NAMES[dropped[0]!.loser.client]}’s ${dropped.length > 1 ? 'bookings' : 'booking'} of ${seats}.`;
  }
  const overwritten = losses.filter(({ winner }) => winner);
  if (overwritten.length > 1)
    return `Both phones wrote ${formatSeats(overwritten.map(({ seat }) => seat))}. For each seat, the merged document keeps only one write.`;
  const [lost] = overwritten;
  if (lost) {
    const keeper = getKeeper(state, lost);
    return keeper === null
      ? describeFreedSeat(lost)
      : `Both phones wrote ${formatSeat(lost.seat)}. The merged document keeps only ${NAMES[keeper]}’s booking.`;
  }
  return state.config.variant === 'row-merge' && hasChangesOfBoth(state)
    ? `${name}’s UPDATE merges ${POSSESSIVES[client]} document with the stored one, so the row has the changes of both.`
    : `${name}’s UPDATE writes a new row version, leaves the old one dead, and logs the whole document.`;
}

function describeRowEvent(state: SyncState, event: SyncEvent): string | null {
  const { client } = event;
  const name = NAMES[client];
  switch (event.kind) {
    case 'online':
      return state.clients[client].pending.length > 0
        ? `${name}’s phone reconnects. It has unsaved changes, so it will save its document first.`
        : `${name}’s phone reconnects, and asks for the row.`;
    case 'answer':
      return `The server sends the live version of the row to ${name}’s phone.`;
    case 'push':
      return `${name}’s phone sends its whole document in an UPDATE.`;
    case 'append':
      return describeRowUpdate(state, client);
    case 'ack':
      return `${name}’s phone learns that its UPDATE has committed.`;
    case 'rebase':
    case 'update': {
      const screen = getScreen(state, client);
      const { lost } = compareScreens(state, event);
      const verb = state.clients[client].pending.length > 0 ? 'merges' : 'loads';
      const saver = state.log[state.clients[client].cursor - 1]?.client ?? client;
      const source =
        saver === client ? 'the row’s document' : `the document that ${NAMES[saver]} saved`;
      const start = `${name}’s phone ${verb} ${source}`;
      if (lost.length > 0)
        return `${start}, and loses ${lost.length > 1 ? formatSeats(lost) : `its booking of ${formatSeats(lost)}`}.`;
      return LETTERS.every((letter) => screen.includes(letter))
        ? `${start}, and shows the bookings of both users.`
        : `${start}${event.confirmedCount > 0 ? ', so its change is no longer pending' : ''}.`;
    }
    default:
      return null;
  }
}

/** Describes an event in the terms of the variant; `null` if the usual caption applies. */
export function describeVariantEvent(state: SyncState, event: SyncEvent): string | null {
  if (hasRow(state.config)) return describeRowEvent(state, event);
  if (state.config.variant === 'workers') return describeWorkerEvent(state, event);
  return state.config.variant === 'http' ? describeHttpEvent(state, event) : null;
}
