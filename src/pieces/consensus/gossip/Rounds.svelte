<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import type { GossipState } from './piece.ts';

/** Bar chart of the number of nodes with the update, at the start and after each round. */
const { gossip }: { gossip: GossipState } = $props();
const { config, history } = $derived(gossip);

const [BASE, HEIGHT] = [272, 46];
/** Width of the axis titles, as a fraction of the picture. */
const LEFT = 0.14;
const MIN_SLOTS = 11;
const MAX_LABELS = 14;
const slots = $derived(Math.max(MIN_SLOTS, history.length));
const pitch = $derived((1 - LEFT) / slots);
const labelStep = $derived(Math.ceil(slots / MAX_LABELS));
</script>

<text class="small" y={BASE - 18}>Nodes</text>
<text class="small" y={BASE + 15}>Round</text>
{#each { length: slots }, round (round)}
  {const count = $derived(history[round])}
  {const box = $derived({
    x: toPercent(LEFT + (round + 0.08) * pitch),
    width: toPercent(0.84 * pitch),
  })}
  {const centre = $derived(toPercent(LEFT + (round + 0.5) * pitch))}
  <rect class="well" {...box} y={BASE - HEIGHT} height={HEIGHT} />
  {#if count}
    {const height = $derived((HEIGHT * count) / config.machines)}
    <rect class="bar" data-shared-id="round {round}" {...box} y={BASE - height} {height} />
  {/if}
  {#if round % labelStep === 0}
    {#if count}<text class="small" x={centre} y={BASE - HEIGHT - 4} text-anchor="middle">
        {count}
      </text>{/if}
    <text class="small" x={centre} y={BASE + 15} text-anchor="middle">{round}</text>
  {/if}
{/each}

<style>
.bar {
  fill: var(--accent);
}
</style>
