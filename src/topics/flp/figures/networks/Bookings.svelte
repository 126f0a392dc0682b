<script lang="ts">
import {
  getSaleBy,
  isFinished,
  KEPT_ROUNDS,
  type NetworksState,
  SIDES_FIRST,
} from '../../engine/networks/engine.ts';
import { isEndless } from '../../engine/networks/network.ts';
import type { Bit } from '../../engine/protocol.ts';
import { CUSTOMERS } from '../../engine/voting/captions.ts';
import VoteSymbol from '../votes/VoteSymbol.svelte';
import { GAP, getColumnX, getRowY, LAST_ROW, type NetworksLayout } from './layout.ts';
import { traceVote } from './marks.ts';

/** A column for each booking. Its seat sinks by a row in each round, until it is sold. */
interface Props {
  layout: NetworksLayout;
  networks: NetworksState;
  /** Row of each network's seat once it is sold, with a fraction while the setting changes. */
  saleRows: readonly number[];
  /** Row of the seats that are not yet sold, with a fraction during a step. */
  unsoldRow: number;
}
const { layout, networks, saleRows, unsoldRow }: Props = $props();
const { isNarrow, size, ours, top } = $derived(layout);

/** Size of a vote, and its distance from the centre of its round. */
const VOTE = 7.4;
const OFFSET = 4.2;
const VALUES = [0, 1] as const;
/** Largest number that fits between the numbers of the neighbouring columns. */
const MAX_SHORT_NUMBER = 99;

const isOver = $derived(isFinished(networks));
const isNeverSold = $derived(isOver && isEndless(networks.config.diagonalMs));
const columns = $derived(
  [null, ...layout.networks].map((index, column) => {
    const booking = index === null ? SIDES_FIRST : networks.bookings[index]!;
    const row = Math.min(unsoldRow, index === null ? LAST_ROW : saleRows[index]!);
    const sale = getSaleBy(booking, networks.round);
    return { x: getColumnX(layout, column), rounds: booking.rounds, row, sale };
  }),
);
const hasLongNumbers = $derived(
  networks.bookings.some(({ sale }) => sale && sale.round > MAX_SHORT_NUMBER),
);
const left = $derived(ours[0] + ours[1] + 8);
const gapY = $derived(getRowY(layout, KEPT_ROUNDS) + layout.row / 2);
const numberY = $derived(getRowY(layout, LAST_ROW) + 26.5);

/** Returns one path for all votes for a value, in the rounds that the seats have passed. */
const traceVotes = (value: Bit): string =>
  columns
    .flatMap(({ x, rounds, row }) =>
      rounds.slice(0, Math.floor(row - 0.4)).flatMap((votes, i) =>
        votes.map((vote, p) => {
          const [dx, dy] = [p >> 1 ? OFFSET : -OFFSET, p & 1 ? OFFSET : -OFFSET];
          return vote === value ? traceVote(vote, x + dx, getRowY(layout, i + 1) + dy, VOTE) : '';
        }),
      ),
    )
    .join('');
</script>

<rect class="card" y={top - 30} width={size[0]} height={size[1] - top + 30} rx="10" />
<rect
  class="endless"
  x={ours[0]}
  y={top - 3}
  width={isNeverSold ? size[0] - ours[0] - 3 : ours[1]}
  height={size[1] - top}
  rx="8"
/>
<text class="label wrong middle" x={columns[0]!.x} y={top - 9}>Game</text>
<text class="label bold" x={left} y={top - 9}>
  {isNarrow ? 'Random networks' : `${layout.networks.length} random networks`}
</text>
{#each VALUES as value (value)}
  {const x = $derived(size[0] - (isNarrow ? [116, 62] : [246, 124])[value]!)}
  <path class="vote-{value}" d={traceVote(value, x + 4, top - 14.5, 10)} />
  <text class="label soft" x={x + 13} y={top - 9}>
    {isNarrow ? '' : 'vote for '}{CUSTOMERS[value]}
  </text>
{/each}
{#each [1, KEPT_ROUNDS / 2, KEPT_ROUNDS] as round (round)}
  {const y = $derived(getRowY(layout, round))}
  <path class="grid" d="M{left} {y}H{size[0] - 4}" />
  <text class="label soft end" x={ours[0] - 5} y={y + 5.5}>
    {round === 1 && !isNarrow ? 'Round 1' : round}
  </text>
{/each}

{#each VALUES as value (value)}<path class="vote-{value}" d={traceVotes(value)} />{/each}
{#each columns as { x, row, sale }, column (column)}
  {#if row > KEPT_ROUNDS + 0.8}<path class="omitted" d="M{x} {gapY + 1}v{GAP - 4}" />{/if}
  <g
    class="seat"
    transform="translate({x} {getRowY(layout, row) + 1.5}) scale({isNarrow ? 0.56 : 0.52})"
  >
    <VoteSymbol data={{ kind: 'seat', owners: sale ? [sale.value] : [], hasDisc: false }} />
    {#if sale}<path class="owner" d={traceVote(sale.value, 0, -9, 12)} />{/if}
  </g>
  {#if sale && sale.round > KEPT_ROUNDS && row > KEPT_ROUNDS + 0.8}
    {const isLow = $derived(hasLongNumbers && column % 2 === 0)}
    <text class="label bold middle" {x} y={numberY + (isLow ? 15.5 : 0)}>{sale.round}</text>
  {/if}
{/each}

{#if !isNarrow}
  <text class="label soft end" x={ours[0] - 5} y={numberY - 18}>Sold in</text>
  <text class="label soft end" x={ours[0] - 5} y={numberY}>round</text>
{/if}
{#if isNeverSold}
  <text class="label wrong middle" x={(ours[0] + size[0]) / 2} y={numberY + 6}>
    Never. Every round is the same as round 1.
  </text>
{:else if isOver}
  <text class="label wrong middle" x={columns[0]!.x} y={numberY}>never</text>
{/if}

<style>
.card {
  fill: var(--card);
  stroke: var(--hairline);
}
.endless {
  fill: color-mix(in oklab, var(--danger) 12%, var(--card));
}
.middle {
  text-anchor: middle;
}
.end {
  text-anchor: end;
}
.grid {
  stroke: var(--hairline);
  stroke-dasharray: 2 4;
}
.omitted {
  stroke: var(--edge);
  stroke-width: 2;
  stroke-linecap: round;
  stroke-dasharray: 0 3.9;
}
.vote-0 {
  fill: var(--blue);
}
.vote-1 {
  fill: var(--pink);
}
.seat {
  --tint: var(--card);
}
.seat :global(.body.seat) {
  stroke-width: 2.6;
}
.owner {
  fill: var(--card);
}
</style>
