<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import Moves from '../../kit/Moves.svelte';
import { type escrowEngine, getAllowance, getName, getPayload, sum } from './piece.ts';

/** Shops with the number that each may sell, messages in transit below them, and the seats. */
const { frame, scenario, controller }: StageProps<typeof escrowEngine> = $props();
const escrow = $derived(frame.state);
const { config, sold, received } = $derived(escrow);
const shops = $derived([...sold.keys()]);
const getX = (shop: number) => toPercent((shop + 0.5) / sold.length);
const pairs = $derived(
  shops.flatMap((shop) => shops.filter((to) => to !== shop).map((to) => ({ shop, to }))),
);
const inTransit = $derived(
  pairs.filter(({ shop, to }) => getPayload(escrow, shop, to) > received[shop]![to]!),
);
const seats = $derived(sum(config.stock));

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
          `Buy at ${getName(shop)}`,
        ] as const,
    ),
    ...(config.rule === 'trust' ? [] : toNext.map((pair) => [{ type: 'give', ...pair }] as const)),
    ...toNext.map((pair) => [{ type: 'letter', ...pair }] as const),
  ];
});
</script>

<Stage height={214} isPanelBrief>
  {#snippet picture()}
    {#each shops.slice(1) as shop (shop)}
      <line class="wire" x1={getX(shop - 1)} x2={getX(shop)} y1="28" y2="28" />
      {#if frame.action?.type !== 'letter'}<text class="strong none" x={getX(shop - 0.5)} y="34">
          ✕
        </text>{/if}
    {/each}
    {#each shops as shop (shop)}
      {@const allowance = getAllowance(escrow, shop)}
      <SharedElement name="shop {shop}" x={getX(shop)} y={48}>
        <Machine width={50}><text class="strong" y="6">{getName(shop)}</text></Machine>
        <text class="allowance" class:none={allowance === 0} y="68">
          may sell {allowance || 'none'}
        </text>
      </SharedElement>
    {/each}
    {#each inTransit as { shop, to }, i (`${shop} ${to}`)}
      <SharedElement
        name="letter {shop} {to}"
        x={toPercent(
          (i + 0.5) / Math.max(sold.length, inTransit.length) +
            (inTransit.length === 1 ? (shop + to) / 2 / sold.length : 0),
        )}
        y={144}
        from="shop {shop}"
        to="shop {to}"
      >
        <Packet
          text="{getPayload(escrow, shop, to)} {config.rule === 'trust'
            ? 'sold'
            : `for ${getName(to)}`}"
          width={84}
          height={30}
          direction={to > shop ? 'right' : 'left'}
        />
      </SharedElement>
    {/each}
    <text class="label soft seats" y="198">Seats sold</text>
    {#each { length: Math.max(seats, sum(sold)) }, seat (seat)}
      <g transform="translate({90 + 36 * seat} 178)">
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
  {#snippet panel()}<Moves
      {frame}
      {scenario}
      {controller}
      {actions}
      columns={sold.length}
    />{/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['well', 'free seat'],
        ['fresh', 'sold'],
        ['danger', 'sold twice'],
      ]}
    />
  {/snippet}
</Stage>

<style>
text:not(.seats) {
  text-anchor: middle;
}
.allowance {
  font-size: 14px;
  font-weight: 700;
}
text.none {
  fill: var(--danger-ink);
}
rect {
  stroke: var(--edge);
}
.sold {
  fill: var(--fresh);
}
.extra {
  fill: var(--danger);
}
.mark {
  fill: var(--on-fresh);
}
</style>
