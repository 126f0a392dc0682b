import type { Description } from '#drawing/description.svelte.ts';
import { listStoredChanges } from '../../engine/state.ts';
import { hasRow } from '../../engine/systems.ts';
import { CLIENT_IDS, type SyncState } from '../../engine/types.ts';
import { NAMES } from '../../engine/wording.ts';
import {
  type Booking,
  type Card,
  type Lane,
  listBookings,
  listLogCards,
  listPhoneCards,
  listScreenBookings,
} from './view.ts';

export const listSeats = (bookings: readonly Booking[]): string =>
  bookings
    .map(
      ({ seat, holder, isPending }) =>
        `seat ${seat + 1}: ${NAMES[holder]}${isPending ? ', pending' : ''}`,
    )
    .join('; ') || 'none';

const formatCard = ({ title, detail }: Card): string => (detail ? `${title} (${detail})` : title);

/** Describes the server, both phones and the messages between them, for screen readers. */
export function describePhones(sync: SyncState, lanes: readonly Lane[]): Description {
  const phones = CLIENT_IDS.map((id) => [
    `${NAMES[id]}’s phone, ${sync.clients[id].isOnline ? 'online' : 'offline'}`,
    listSeats(listScreenBookings(sync, id)),
    listPhoneCards(sync, id).map(formatCard).join('; ') || 'none',
    sync.clients[id].cursor,
  ]);
  return {
    'Server and phones': [
      ['Party', 'Seats booked', 'Changes, in order', 'Log version'],
      [
        'Server',
        listSeats(listBookings(sync, listStoredChanges(sync))),
        'its log',
        sync.log.length,
      ],
      ...phones,
    ],
    'The server’s log': !hasRow(sync.config) && listLogCards(sync).map(formatCard),
    'Messages in flight': lanes.flatMap(({ client, direction, packets }) =>
      packets.map(
        ({ label }) =>
          `${direction === 'up' ? 'from' : 'to'} ${NAMES[client]}: ${label.join(' ').trim()}`,
      ),
    ),
  };
}
