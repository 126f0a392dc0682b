import type { Loss } from './lost-bookings.ts';
import { compareScreens, listReruns, type UpdateEvent } from './rebase.ts';
import { FREE, LETTERS } from './seats.ts';
import { getTable, listStoredChanges } from './state.ts';
import { type Change, CLIENT_IDS, type ClientId, type SyncState } from './types.ts';

/** The facts that captions state about a run. */

/** Returns the user whose write has replaced a booking; `null` if the seat is free. */
export const getKeeper = (state: SyncState, { seat, winner }: Loss): ClientId | null =>
  getTable(state)[seat] === FREE ? null : winner!.client;

export const hasChangesOfBoth = (state: SyncState): boolean =>
  CLIENT_IDS.every((id) => listStoredChanges(state).some(({ client }) => client === id));

/** Whether a phone has received the log entry of its change `id`. */
export const hasLogEntry = ({ log, clients }: SyncState, client: ClientId, id: number): boolean =>
  log.slice(0, clients[client].cursor).some((each) => each.client === client && each.id === id);

/** Lists the seats that a rebase has taken from pending bookings, if the other user has them all. */
export function listTakenSeats(state: SyncState, event: UpdateEvent): readonly number[] {
  const table = getTable(state, state.clients[event.client].cursor);
  const seats = listReruns(state, event).flatMap(({ change, formerSeat }) =>
    change.op === 'cancel' ? [] : (formerSeat ?? []),
  );
  return seats.every((seat) => table[seat] === LETTERS[1 - event.client]) ? seats : [];
}

const listNewEntries = ({ log, clients }: SyncState, event: UpdateEvent): readonly Change[] =>
  log.slice(event.formerCursor, clients[event.client].cursor);

/** Lists the seats that new log entries have taken from a user, who has not cancelled them. */
export function listVanishedSeats(state: SyncState, event: UpdateEvent): readonly number[] {
  const entries = listNewEntries(state, event);
  const isCancelled = (seat: number): boolean =>
    entries.findLast(({ client, write }) => client === event.client && write?.seat === seat)?.op ===
    'cancel';
  const { lost } = compareScreens(state, event);
  return entries.length > 0 ? lost.filter((seat) => !isCancelled(seat)) : [];
}

/** Returns the author of an update's log entries: the other user, if any entry is theirs. */
export const getUpdateAuthor = (state: SyncState, event: UpdateEvent): ClientId =>
  listNewEntries(state, event).find(({ client }) => client !== event.client)?.client ??
  event.client;
