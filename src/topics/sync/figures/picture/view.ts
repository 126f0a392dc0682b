import type { SyncAction, SyncFrame } from '../../engine/engine.ts';
import { listLosses } from '../../engine/lost-bookings.ts';
import { findRebasedChange, type UpdateEvent } from '../../engine/rebase.ts';
import { getChangeName, getHolder } from '../../engine/seats.ts';
import { listConfirmedChanges, orderChanges, predictPending } from '../../engine/state.ts';
import type { Change, ClientId, SyncState } from '../../engine/types.ts';
import { formatOperation, formatSeat, formatWrite, NAMES } from '../../engine/wording.ts';
import { labelMessage, type MessageLabel } from '../message-labels.ts';

/** Class that gives an element the colour of a user. */
export const COLOUR_CLASSES = ['ada', 'ben'] as const;

export interface Booking {
  /** Identity of the change, by which a booking moves to another seat. */
  readonly key: string;
  readonly seat: number;
  readonly holder: ClientId;
  readonly isPending: boolean;
  /** Whether the booking has overwritten one of the other user. */
  readonly isOverwrite: boolean;
}

/** Lists the bookings that remain after confirmed changes and then pending changes are applied. */
export function listBookings(
  state: SyncState,
  confirmed: readonly Change[],
  pending: readonly Change[] = [],
): readonly Booking[] {
  const changes = [...confirmed, ...pending];
  const winners = listLosses(state, changes).map(({ winner }) => winner);
  const bySeat = new Map<number, Booking>();
  const names = new Set<string>();
  for (const change of orderChanges(state, changes)) {
    if (!change.write) continue;
    const { seat, value } = change.write;
    const holder = getHolder(value);
    const name = getChangeName(change);
    const key = names.has(name) ? `${name} again in ${seat}` : name;
    names.add(name);
    const [isPending, isOverwrite] = [pending.includes(change), winners.includes(change)];
    if (holder === null) bySeat.delete(seat);
    else bySeat.set(seat, { key, seat, holder, isPending, isOverwrite });
  }
  return [...bySeat.values()];
}

export const listScreenBookings = (state: SyncState, id: ClientId): readonly Booking[] =>
  listBookings(state, listConfirmedChanges(state, id), predictPending(state, id));

/** A change in a list. */
export interface Card {
  /** Identity of the change, which stays the same when it is confirmed. */
  readonly key: string;
  readonly author: ClientId;
  readonly title: string;
  readonly detail: string;
  /** Text for a list that has room for only one line. */
  readonly summary: string;
  readonly tone: 'confirmed' | 'pending' | 'lost';
}

function formatResult({ op, write }: Change): string {
  if (!write) return 'no effect';
  return op === 'cancel' ? `frees ${write.seat + 1}` : formatSeat(write.seat);
}

function describeWrite({ config }: SyncState, change: Change, tone: Card['tone']): string {
  if (config.system === 'automerge')
    return `counter ${change.clock}${tone === 'confirmed' ? '' : `, ${tone}`}`;
  if (config.system === 'simpleton' && tone !== 'lost')
    return `parents: ${change.parents.join(', ') || 'none'}`;
  return tone === 'lost' ? 'overwritten' : tone;
}

/** Creates the card of a change that has, or would have, a position in the log. */
function createCard(state: SyncState, change: Change, position: number, tone: Card['tone']): Card {
  const { system, sends } = state.config;
  const key = getChangeName(change);
  const prefix =
    system === 'livestore' ? `e${position}: ` : system === 'simpleton' ? `${key}: ` : '';
  const card = { key, author: change.client, tone };
  const status = tone === 'pending' && !prefix ? ', pending' : '';
  if (sends === 'write') {
    const title = prefix + formatWrite(change.write!);
    const summary = title + (system === 'automerge' ? `, counter ${change.clock}` : status);
    return { ...card, title, detail: describeWrite(state, change, tone), summary };
  }
  const author = prefix + NAMES[change.client] + (system === 'livestore' ? ',' : ':');
  return {
    ...card,
    title: `${author} ${formatOperation(change)}`,
    detail: `${tone}: ${formatResult(change)}`,
    summary: `${author} ${formatResult(change)}${status}`,
  };
}

/** Gives another key to each repetition of a change, as when the server has applied it twice. */
const separateRepeats = (cards: readonly Card[]): readonly Card[] =>
  cards.map((card, i) =>
    cards.findIndex(({ key }) => key === card.key) < i
      ? { ...card, key: `${card.key} ${i}` }
      : card,
  );

/** Lists confirmed changes. Default: the server's log. */
export function listLogCards(state: SyncState, entries = state.log): readonly Card[] {
  const losers = listLosses(state, entries).map(({ loser }) => loser);
  return separateRepeats(
    entries.map((change, i) =>
      createCard(state, change, i + 1, losers.includes(change) ? 'lost' : 'confirmed'),
    ),
  );
}

/** Lists the changes from which a phone computes its screen: the confirmed ones, then the pending. */
export const listPhoneCards = (state: SyncState, id: ClientId): readonly Card[] =>
  separateRepeats([
    ...listLogCards(state, listConfirmedChanges(state, id)),
    ...predictPending(state, id).map((change, i) =>
      createCard(state, change, state.clients[id].cursor + i + 1, 'pending'),
    ),
  ]);

/** Finds the index in a phone's list of the change that the caption of a rebase names. */
export const findFocus = (state: SyncState, event: UpdateEvent): number =>
  listConfirmedChanges(state, event.client).length + findRebasedChange(state, event);

export interface Packet {
  /** Number of the message on its lane, which stays the same while the queue advances. */
  readonly key: number;
  readonly label: MessageLabel;
}

export interface Lane {
  readonly client: ClientId;
  readonly direction: 'up' | 'down';
  /** Messages in flight, oldest first. */
  readonly packets: readonly Packet[];
  /** Action that advances the lane; `null` if there is nothing to deliver, run or commit. */
  readonly action: SyncAction | null;
}

/** Returns the label of a connection without messages; `null` if it needs none. */
export function getConnectionName({ config, clients }: SyncState, id: ClientId): string | null {
  if (!clients[id].isOnline) return 'no network';
  if (config.variant === 'workers') return 'WebSocket';
  return config.variant === 'http' && clients[id].isWatching ? '209, open' : null;
}

/** Finds the server's next step for a client's functions; `null` if none is running or waiting. */
function findServerWork({ clients }: SyncState, client: ClientId): SyncAction | null {
  const { running, queued, staleSeats } = clients[client];
  if (running) return { type: 'commit', client };
  return queued || staleSeats ? { type: 'run', client } : null;
}

/** Lists the four message queues at the last of the frames. */
export function listLanes(frames: readonly SyncFrame[]): readonly Lane[] {
  const { state } = frames.at(-1)!;
  return ([0, 1] as const).flatMap((client) => {
    const { up, down } = state.clients[client];
    const createLane = (type: 'serve' | 'deliver', labels: readonly MessageLabel[]): Lane => {
      const handled = frames.filter(
        ({ action }) => action?.type === type && action.client === client,
      );
      const next = labels.length > 0 ? { type, client } : null;
      return {
        client,
        direction: type === 'serve' ? 'up' : 'down',
        packets: labels.map((label, i) => ({ key: handled.length + i, label })),
        action: (type === 'serve' ? findServerWork(state, client) : null) ?? next,
      };
    };
    return [
      createLane(
        'serve',
        up.map((message) => labelMessage(state, message)),
      ),
      createLane(
        'deliver',
        down.map((message) => labelMessage(state, message)),
      ),
    ];
  });
}
