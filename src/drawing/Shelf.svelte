<script lang="ts">
import { describePicture } from './description.svelte.ts';
import Machine from './Machine.svelte';
import { TONES, type Tone } from './paints.ts';
import { toPercent } from './percent.ts';

/** Machine with a grid of labelled blocks, which become dashed outlines after a crash. */
interface Props {
  /** Title for screen readers; `null` if the stage describes this part itself. */
  title: string | null;
  /** Label beside the machine, unique in the picture. */
  name: string;
  /** Horizontal position and width, as fractions of the picture. */
  left: number;
  width: number;
  y: number;
  height: number;
  /** Size of the grid, which fills the shelf below its label. */
  columns: number;
  rows: number;
  blocks: readonly {
    /** Shared ID, unique in the picture. */
    readonly id: string;
    readonly text: string;
    readonly tone: Tone;
    /** Shared ID of the element from which a new block arrives. */
    readonly from?: string | undefined;
  }[];
  isCrashed?: boolean;
}
const {
  title,
  name,
  left,
  width,
  y,
  height,
  columns,
  rows,
  blocks,
  isCrashed = false,
}: Props = $props();

const [LABEL_HEIGHT, GAP] = [28, 3];
/** Horizontal gap between blocks, as a fraction of the picture. */
const GAP_WIDTH = 0.006;

const pitchX = $derived((width - GAP_WIDTH) / columns);
const pitchY = $derived((height - LABEL_HEIGHT) / rows);
const [start, end] = $derived([toPercent(left + GAP_WIDTH), toPercent(left + width - GAP_WIDTH)]);

describePicture((mark) => {
  if (title === null) return {};
  const texts = blocks.map(({ text, tone }) => mark(text, tone)).join(', ') || 'empty';
  return { [title]: isCrashed ? `crashed; ${texts}` : texts };
});
</script>

<rect
  class={['shelf', { crashed: isCrashed }]}
  x={toPercent(left)}
  {y}
  width={toPercent(width)}
  {height}
  rx="5"
/>
<svg x={start} {y} overflow="visible">
  <g transform="translate(10 13)"><Machine width={17} isHeadOnly isSilent={isCrashed} /></g>
  <text class="name" x="22" y="19">{name}</text>
</svg>
<!-- A cross behind blocks would make their labels hard to read. -->
{#if isCrashed && blocks.length === 0}
  <line x1={start} x2={end} y1={y + LABEL_HEIGHT} y2={y + height - GAP} />
  <line x1={end} x2={start} y1={y + LABEL_HEIGHT} y2={y + height - GAP} />
{/if}
{#each blocks as { id, text, tone, from }, i (id)}
  {const x = $derived(left + GAP_WIDTH + (i % columns) * pitchX)}
  {const top = $derived(y + LABEL_HEIGHT + Math.floor(i / columns) * pitchY)}
  <g class={['block', { crashed: isCrashed }]} data-shared-id={id} data-from={from}>
    <rect
      x={toPercent(x)}
      y={top}
      width={toPercent(pitchX - GAP_WIDTH)}
      height={pitchY - GAP}
      rx="3"
      style:fill={isCrashed ? 'var(--card)' : TONES[tone].fill}
    />
    <text
      x={toPercent(x + (pitchX - GAP_WIDTH) / 2)}
      y={top + (pitchY - GAP) / 2 + 5}
      style:fill={isCrashed ? 'var(--danger-ink)' : TONES[tone].ink}
    >
      {text}
    </text>
  </g>
{/each}

<style>
.shelf {
  fill: var(--card);
  stroke: var(--edge);
}
.shelf.crashed,
line {
  stroke: var(--danger);
  stroke-width: 2;
}
text {
  font-size: var(--stage-label);
  font-weight: 700;
}
.block rect {
  stroke: var(--edge);
}
.block text {
  text-anchor: middle;
}
.block.crashed rect {
  stroke-dasharray: 3 3;
}
.block.crashed text {
  font-weight: 400;
}
@container (max-width: 559px) {
  text {
    font-size: var(--stage-small);
  }
}
</style>
