<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { ARROW_WIDTH, type Box, COLUMNS, type Zone } from './storage-view.ts';

/** Draws the page cache and the disk. */
interface Props {
  zones: readonly Zone[];
  /** Zones of the previous frame. A box that is new since then is outlined. */
  before: readonly Zone[] | undefined;
  isPowerOn: boolean;
  /** Whether dirty items show their button. */
  hasButtons: boolean;
}
const { zones, before, isPowerOn, hasButtons }: Props = $props();

const HEADERS = [
  ['entry', 'Directory entry'],
  ['inode', 'Inode: size'],
  ['block-1', 'Data blocks'],
] as const;

const isChanged = (zone: number, { id, y, tone }: Box & { y: number }): boolean =>
  isPowerOn &&
  tone !== 'vacant' &&
  before?.[zone]?.boxes.some((old) => old.id === id && old.y === y) === false;

/** The text of an inode names it. A box that starts left of it and is wider fills the whole row. */
function getPrefix({ x, width }: Box): string {
  if (x >= COLUMNS['block-1'].x) return 'data block: ';
  return x < COLUMNS.inode.x && width <= COLUMNS.inode.width ? 'directory entry: ' : '';
}
describePicture(() =>
  Object.fromEntries(
    zones.map(({ id, boxes }) => [
      id === 'cache' ? 'Page cache' : 'Disk',
      boxes
        .filter(({ tone }) => tone !== 'vacant')
        .map(
          (box) => `${getPrefix(box)}${box.text}${box.tone === 'durable' ? '' : `, ${box.tone}`}`,
        ),
    ]),
  ),
);
</script>

{#each HEADERS as [part, text] (part)}
  <text class="header {part}" x={toPercent(COLUMNS[part].x)} y="13">{text}</text>
{/each}
{#each zones as { id: zone, y, height, boxHeight, boxes }, i (zone)}
  {const isLost = $derived(zone === 'cache' && !isPowerOn)}
  <rect class="well" {y} width="100%" {height} rx="5" />
  <text class="title" x="1.5%" y={y + 17}>{zone === 'cache' ? 'Page cache' : 'Disk'}</text>
  <text class={['note soft', { failure: isLost }]} x="98.5%" y={y + 17}>
    {#if zone === 'disk'}survives a power failure{:else if isLost}lost in the power failure{:else}in
      memory, lost in a power failure{/if}
  </text>
  {#each boxes as box (box.id)}
    {const { id, text, tone, item } = $derived(box)}
    {const width = $derived(toPercent(box.width))}
    {const centre = $derived(toPercent(box.width / 2))}
    {const middle = $derived(boxHeight / 2)}
    {#if box.hasArrow}
      <svg x={toPercent(box.x + box.width + ARROW_WIDTH)} y={box.y + middle} overflow="visible">
        <line class="arrow" x1={toPercent(-ARROW_WIDTH)} x2="-4" />
        <path class="arrow" d="M-1 0l-6 -4v8z" />
      </svg>
    {/if}
    <SharedElement
      name="{zone} {id}"
      x={toPercent(box.x)}
      y={box.y}
      from={zone === 'disk' && tone !== 'vacant' ? `cache ${id}` : undefined}
    >
      <g class={['box', tone, { changed: isChanged(i, box), large: boxHeight > 58 }]}>
        <rect class="face" {width} height={boxHeight} rx="4" />
        {#if tone === 'dirty' || (isLost && tone === 'lost')}
          <text class="value" x={centre} y={middle - 5}>{text}</text>
          {#if item && hasButtons}
            <rect
              class="pill"
              x="0.6%"
              y={middle + 1}
              width={toPercent(box.width - 0.012)}
              height="17"
              rx="4"
            />
            <text class="status action" x={centre} y={middle + 14}>Write back</text>
          {:else}
            <text class="status" x={centre} y={middle + 14}>{isLost ? 'lost' : 'dirty'}</text>
          {/if}
        {:else}
          <text class="value" x={centre} y={middle} dy="0.35em">{text}</text>
        {/if}
      </g>
    </SharedElement>
  {/each}
{/each}

<style>
.header,
.title {
  font-size: 13px;
  font-weight: 700;
}
.title {
  font-size: 14px;
}
.note {
  font-size: 13px;
  text-anchor: end;
}
text.note.failure {
  fill: var(--danger-ink);
  font-weight: 700;
}
.arrow {
  fill: var(--edge);
  stroke: var(--edge);
  stroke-width: 1.5;
}
.face {
  fill: var(--face, none);
  stroke: var(--line, var(--edge));
}
.box text {
  fill: var(--text, var(--soft));
  text-anchor: middle;
}
.value {
  font-size: 14px;
  font-weight: 700;
}
.large .value {
  font-size: 17px;
}
.status {
  font-size: 12px;
}
.box .action {
  fill: var(--accent);
  font-weight: 650;
}
.box .pill {
  stroke-width: 1;
}
.dirty {
  --face: var(--active);
  --line: var(--active-line);
  --text: var(--on-active);
}
.durable {
  --face: var(--calm);
  --line: var(--calm-line);
  --text: var(--on-calm);
}
.unused {
  --face: color-mix(in oklab, var(--calm) 35%, var(--well));
  --text: var(--ink);
}
.lost {
  --face: var(--card);
  --line: var(--danger);
  --text: var(--danger-ink);
}
:is(.lost, .vacant) .face {
  stroke-dasharray: 4 3;
}
:is(.unused, .vacant) .value {
  font-weight: 400;
}
.changed .face {
  stroke: var(--accent);
  stroke-width: 3;
}
@container (width < 540px) {
  .large .value {
    font-size: 14px;
  }
}
@container (width < 410px) {
  .header,
  .note,
  .value,
  .large .value {
    font-size: 12px;
  }
  .header.inode {
    translate: 14px 0;
  }
}
@container (width < 310px) {
  .header.inode {
    translate: 21px 0;
  }
}
</style>
