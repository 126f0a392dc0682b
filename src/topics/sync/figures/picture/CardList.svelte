<script lang="ts">
import type { Box } from '#drawing/sketch/boxes.ts';
import { layOutCards } from './card-rows.ts';
import { percent, toAttributes } from './layout.ts';
import { type Card, COLOUR_CLASSES } from './view.ts';

/** Changes, oldest first. A long list has one line for each, and then omits the oldest. */
interface Props {
  /** Prefix of the shared IDs, and the shared ID of the list's background. */
  name: string;
  box: Box;
  cards: readonly Card[];
  /** Name of the list from which confirmed changes arrive. */
  source?: string;
  /** Index of the card that the caption names. */
  focus?: number | undefined;
}
const { name, box, cards, source, focus }: Props = $props();

const { rows, isCompact, omission } = $derived(layOutCards(cards, box, focus));
const textX = $derived(percent(box.x + box.width * 0.05));
</script>

<rect class="area" {...toAttributes(box)} data-shared-id={name} />
{#if omission}<text class="note" x={textX} y={box.y + 15}>{omission}</text>{/if}
{#each rows as { card, box: row, index } (card.key)}
  <g
    class={[COLOUR_CLASSES[card.author], card.tone]}
    data-shared-id="{name} {card.key}"
    data-from={source && card.tone !== 'pending' ? `${source} ${card.key}` : undefined}
  >
    {#if index === focus}<rect class="focus" {...toAttributes(row)} rx="5" />{/if}
    <rect class="shape" {...toAttributes(row)} rx="5" />
    {#if isCompact}
      <text class="detail payload" x={textX} y={row.y + 14}>{card.summary}</text>
    {:else}
      <text class="title payload" x={textX} y={row.y + 18}>{card.title}</text>
      <text class="detail" x={textX} y={row.y + 34}>{card.detail}</text>
    {/if}
  </g>
{/each}

<style>
.area {
  fill: transparent;
}
.focus {
  fill: none;
  stroke: var(--active);
  stroke-width: 6;
}
.lost .payload {
  text-decoration: line-through;
}
</style>
