<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Packet from '#drawing/Packet.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { type escrowEngine, getAllowance, getName, getPayload, sum } from './piece.ts';
import Shop from './Shop.svelte';

/** Replicas of the shops, the network with its messages in transit, and the seats. */
const stage = getStage<typeof escrowEngine>();
const { frame, previous, scenario } = $derived(stage);
const escrow = $derived(frame.state);
const { config, sold, received } = $derived(escrow);
const shops = $derived([...sold.keys()]);
const action = $derived(frame.action);

/** Space between two shops, as a fraction of the picture. */
const GAP = 0.04;
const pitch = $derived((1 + GAP) / sold.length);

const pairs = $derived(
  shops.flatMap((shop) => shops.filter((to) => to !== shop).map((to) => ({ shop, to }))),
);
const inTransit = $derived(
  pairs.filter(({ shop, to }) => getPayload(escrow, shop, to) > received[shop]![to]!),
);
const seats = $derived(sum(config.stock));

const formatPair = ({ shop, to }: { shop: number; to: number }) =>
  `${getName(shop)}\u00a0to\u00a0${getName(to)}`;

function formatPayload(shop: number, to: number): string {
  const count = getPayload(escrow, shop, to);
  return { totals: `total ${count}`, increments: 'add 1', trust: `sold ${count}` }[config.rule];
}

const actions = $derived.by(() => {
  const toNext = shops.map((shop) => ({ shop, to: (shop + 1) % sold.length }));
  return [
    ...shops.map(
      (shop) =>
        [
          {
            type: getAllowance(escrow, shop) > 0 || !scenario.labels.empty ? 'sell' : 'turn-away',
            shop,
          },
          `Sell at ${getName(shop)}`,
        ] as const,
    ),
    ...(config.rule === 'trust'
      ? []
      : toNext.map((pair) => [{ type: 'give', ...pair }, `Transfer ${formatPair(pair)}`] as const)),
    ...toNext.map((pair) => [{ type: 'letter', ...pair }, `Deliver ${formatPair(pair)}`] as const),
  ];
});

describePicture(() => ({
  'Seats sold': `${sum(sold)} of ${seats}`,
  'Messages in transit': inTransit.map(
    (pair) => `${formatPair(pair)}: ${formatPayload(pair.shop, pair.to)}`,
  ),
}));
</script>

<Stage height={260} isPanelBrief>
  {#snippet picture()}
    {#each shops as shop (shop)}
      {const isRejecting = $derived(action?.type === 'turn-away' && action.shop === shop)}
      <Shop
        {escrow}
        previous={previous.state}
        {shop}
        left={shop * pitch}
        width={pitch - GAP}
        {isRejecting}
      />
      {const centre = $derived(toPercent((shop + 0.5) * pitch - GAP / 2))}
      <line class="link" data-shared-id="shop {shop}" x1={centre} x2={centre} y1="170" y2="180" />
      {#if shop > 0 && action?.type !== 'letter'}
        {const x = $derived(toPercent(shop * pitch - GAP / 2))}
        <line class="partition" x1={x} x2={x} y2="180" />
      {/if}
    {/each}
    <rect class="well" y="180" width="100%" height="40" rx="5" />
    {#each inTransit as { shop, to }, i (`${shop} ${to}`)}
      <SharedElement
        name="message {shop} {to}"
        x={toPercent((i + 0.5) / inTransit.length)}
        y={198}
        from="shop {shop}"
        to="shop {to}"
      >
        <Packet
          text="{formatPair({ shop, to })}: {formatPayload(shop, to)}"
          width={136}
          height={30}
          direction={to > shop ? 'right' : 'left'}
        />
      </SharedElement>
    {:else}
      <text class="label" x="50%" y="205" text-anchor="middle">
        {action?.type === 'letter'
          ? 'Network restored: message delivered'
          : 'Network partition: no messages arrive'}
      </text>
    {/each}
    <text class="label" y="249">Seats</text>
    <text class={['lane', { violated: sum(sold) > seats }]} x="100%" y="249" text-anchor="end">
      Invariant: {sum(sold)} sold {sum(sold) > seats ? '>' : '≤'}
      {seats}
    </text>
    {#each { length: Math.max(seats, sum(sold)) }, seat (seat)}
      <g transform="translate({46 + 34 * seat} 229)">
        <rect
          class={seat >= seats ? 'extra' : seat < sum(sold) ? 'sold' : 'well'}
          data-shared-id="seat {seat}"
          width="30"
          height="30"
          rx="5"
        />
        {#if seat < sum(sold)}<text class="strong mark" x="15" y="21">
            {seat < seats ? '✓' : '!'}
          </text>{/if}
      </g>
    {/each}
  {/snippet}
  {#snippet panel()}<Moves {actions} columns={sold.length} />{/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['well', 'free seat'],
        ['fresh', 'sold'],
        ['danger', 'sold twice'],
      ]}
    >
      <LegendItem meaning="partition"><line class="partition" y1="-9" y2="9" /></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.link {
  stroke: var(--edge);
  stroke-width: 2;
}
.partition {
  stroke: var(--danger);
  stroke-width: 3;
  stroke-dasharray: 7 4;
}
.violated {
  fill: var(--danger-ink);
}
g > rect {
  stroke: var(--edge);
}
.sold {
  fill: var(--fresh);
}
.extra {
  fill: var(--danger);
}
.mark {
  text-anchor: middle;
  fill: var(--on-fresh);
}
</style>
