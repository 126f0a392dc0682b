import { formatInteger } from '#core/format.ts';
import { getSaleBy, isFinished, type NetworksState } from '../../engine/networks/engine.ts';
import { JITTER_MS, MIN_DELAY_MS } from '../../engine/networks/network.ts';
import { CUSTOMERS } from '../../engine/voting/captions.ts';

/** Names the range of delays on a link that is slower by `addedMs`. */
export const describeDelays = (addedMs: number): string =>
  `${MIN_DELAY_MS + addedMs} to ${MIN_DELAY_MS + JITTER_MS + addedMs} ms`;

/** Describes the picture for screen readers, with all networks at any width. */
export function describeNetworks(state: NetworksState): Record<string, string> {
  const { config, bookings, round } = state;
  const sales = bookings.flatMap((booking) => getSaleBy(booking, round) ?? []);
  const rounds = sales.map((sale) => sale.round).toSorted((a, b) => a - b);
  const shares = CUSTOMERS.map(
    (name, value) => `${sales.filter((sale) => sale.value === value).length} to ${name}`,
  );
  const unsold = isFinished(state) ? 'tied in every round, and never sold' : 'not sold so far';
  return {
    'Delay on the sides': describeDelays(0),
    'Delay on the diagonals': describeDelays(config.diagonalMs),
    'The game’s order of arrival': unsold,
    [`Seats of ${bookings.length} random networks`]:
      sales.length > 0 ? `${sales.length} sold, ${shares.join(' and ')}` : unsold,
    'Rounds of the sales': [...Map.groupBy(rounds, (each) => each)]
      .map(([each, { length }]) => `${length} in round ${formatInteger(each)}`)
      .join(', '),
  };
}
