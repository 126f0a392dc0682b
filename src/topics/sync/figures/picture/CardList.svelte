<script lang="ts">
import type { Box } from '#drawing/sketch/boxes.ts';
import { LETTERS } from '../../engine/seats.ts';
import { getCentre, getRight, percent, toAttributes } from './layout.ts';
import { type Card, fitCards } from './view.ts';

/** Changes, oldest first. A long list has one line for each, and then omits the oldest. */
interface Props {
  /** Prefix of the shared IDs, and the shared ID of the list's background. */
  name: string;
  box: Box;
  cards: readonly Card[];
  /** Numbers of cards that Ada's and Ben's phones have, marked on the left and the right. */
  cursors?: readonly number[];
  /** Index of the card that the caption names. */
  focus?: number | undefined;
}
const { name, box, cards, cursors = [], focus = Infinity }: Props = $props();

const FULL_PITCH_PX = 39;
const COMPACT_PITCH_PX = 19.5;
const isCompact = $derived(cards.length * FULL_PITCH_PX > box.height + 2);
const pitch = $derived(isCompact ? COMPACT_PITCH_PX : FULL_PITCH_PX);
const rowCount = $derived(Math.floor((box.height + 2) / pitch));
/** Number of rows above the box. The first row in the box then counts the omitted cards. */
const offset = $derived(Math.max(0, cards.length - rowCount));
const shown = $derived(fitCards(cards, rowCount, focus));
const omitted = $derived(cards.length - shown.length);
const getTop = (index: number): number => box.y + Math.max(0, index - offset) * pitch;
const textX = $derived(percent(box.x + box.width * 0.04));
</script>

<rect class="tray" {...toAttributes(box)} rx="4" data-shared-id={name} />
{#if cards.length === 0}
  <text class="note centred" x={getCentre(box)} y={box.y + box.height / 2 + 4}>empty</text>
{:else if omitted > 0}
  <text class="note" x={textX} y={box.y + 13}>
    {omitted}
    {focus < omitted ? 'other' : 'earlier'} changes
  </text>
{/if}
{#each shown as { key, title, detail, summary, tone }, i (key)}
  {@const y = getTop(omitted + i)}
  <g class={tone} data-shared-id="{name} {key}">
    <rect {...toAttributes({ ...box, y, height: pitch - 2 })} rx="4" />
    {#if isCompact}
      <text class="detail payload" x={textX} y={y + 13}>{summary}</text>
    {:else}
      <text class="title payload" x={textX} y={y + 15}>{title}</text>
      <text class="detail" x={textX} y={y + 31}>{detail}</text>
    {/if}
  </g>
{/each}
{#each cursors as cursor, id (id)}
  <g data-shared-id="{name} cursor {id}">
    <svg x={id === 0 ? percent(box.x) : getRight(box)} y={getTop(cursor) - 1} overflow="visible">
      <path class="cursor" d="M-11-7H0l5 7-5 7h-11z" transform="scale({id === 0 ? 1 : -1} 1)" />
      <text class="detail centred initial" x={id === 0 ? -5 : 5} y="4.5">{LETTERS[id]}</text>
    </svg>
  </g>
{/each}

<style>
.tray {
  fill: var(--ink);
  fill-opacity: 0.06;
}
.lost .payload {
  text-decoration: line-through;
}
.cursor {
  fill: var(--accent);
}
svg text.initial {
  fill: var(--card);
  font-weight: 700;
}
</style>
