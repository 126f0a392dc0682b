<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import { type EscrowState, getAllowance, getName, sum } from './piece.ts';

/** Replica of one shop: the terms of its counter, and the number of tickets that it may sell. */
interface Props {
  escrow: EscrowState;
  /** State in the previous frame. A term that differs is highlighted. */
  previous: EscrowState;
  shop: number;
  /** Left edge and width, as fractions of the picture. */
  left: number;
  width: number;
  /** Whether the shop rejects a customer in this frame. */
  isRejecting: boolean;
}
const { escrow, previous, shop, left, width, isRejecting }: Props = $props();

function listTerms({ config, sold, given, received }: EscrowState): [string, string][] {
  const incoming = sum(received.map((row) => row[shop]!));
  if (config.rule === 'trust')
    return [
      ['Seats', `${sum(config.stock)}`],
      ['Sold here', `−${sold[shop]}`],
      ['Reported by others', `−${incoming}`],
    ];
  return [
    ['Share', `${config.stock[shop]}`],
    ['Received', `+${incoming}`],
    ['Sent', `−${sum(given[shop]!)}`],
    ['Sold', `−${sold[shop]}`],
  ];
}
const terms = $derived(listTerms(escrow));
const previousTerms = $derived(listTerms(previous));
const allowance = $derived(getAllowance(escrow, shop));
const rowHeight = $derived(92 / terms.length);

describePicture(() => ({
  [`Shop ${getName(shop)}`]: [
    ...terms.map(([name, value]) => `${name}: ${value.replace(/^[+−]/, '')}`),
    `May sell: ${allowance}`,
  ],
}));
</script>

<svg x={toPercent(left)} width={toPercent(width)} overflow="visible">
  <rect class={['card', { rejecting: isRejecting }]} width="100%" height="170" rx="5" />
  <g transform="translate(21 20)"><Machine width={26} isHeadOnly /></g>
  <text class="lane" x="41" y="26">Shop {getName(shop)}</text>
  {#each terms as [name, value], row (name)}
    {const top = $derived(42 + rowHeight * row)}
    {const y = $derived(top + rowHeight / 2 + 5)}
    {#if value !== previousTerms[row]?.[1]}
      <rect class="changed" x="1%" y={top} width="98%" height={rowHeight} />
    {/if}
    <line class="rule" x2="100%" y1={top} y2={top} />
    <text class="small" x="8" {y}>{name}</text>
    <text class="label" x="100%" dx="-8" {y} text-anchor="end">
      {value.replace(/^[+−]0$/, '0')}
    </text>
  {/each}
  <rect class={['total', { rejecting: isRejecting }]} y="134" width="100%" height="36" rx="5" />
  <g class={['result', { rejecting: isRejecting }]}>
    <text class="lane" x="8" y="157">{isRejecting ? 'No sale' : 'May sell'}</text>
    <text class="strong" x="100%" dx="-8" y="158" text-anchor="end">{allowance}</text>
  </g>
</svg>

<style>
.card {
  fill: var(--card);
}
.card.rejecting {
  stroke: var(--danger);
  stroke-width: 2;
}
.changed {
  fill: var(--active-wash);
}
.total {
  fill: var(--calm);
}
.total.rejecting {
  fill: var(--danger);
}
.result text {
  fill: var(--on-calm);
}
.result.rejecting text {
  fill: var(--on-danger);
}
</style>
