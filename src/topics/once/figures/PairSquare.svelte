<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { createXScale } from '#drawing/scale.ts';
import { getMainEffect, listPairOutcomes, type Subject } from '../engine/board-state.ts';
import { EFFECT_WORDS } from '../engine/captions.ts';
import { isBad } from '../engine/failures.ts';
import { countEffects } from '../engine/handler.ts';
import { listLines } from '../engine/run.ts';

/** Outcomes of two failures in a row: the first across, the second down. */
const { subject, height }: { subject: Subject; height: number } = $props();
const outcomes = $derived(listPairOutcomes(subject));
const lines = $derived(listLines(subject));
const effect = $derived(getMainEffect(lines));

const order = $derived(
  subject.faults.includes('h') ? 'crash, pause, disconnect' : 'crash, then pause',
);

const [LEFT, TOP, FOOTER] = [0.2, 44, 26];
const side = $derived(Math.sqrt(outcomes.length));
const pitch = $derived((height - TOP - FOOTER) / side);
const getX = $derived(createXScale(0, side).range([LEFT, 1]));
/** Least pitch at which a cell shows its count. Below it a bad cell is full, and a good one a dot. */
const MIN_NUMBER_PITCH = 18;

describePicture(() => ({
  'Pairs of failures with a wrong result': `${outcomes.filter(({ verdict }) => isBad(verdict)).length} of ${outcomes.length}`,
}));
</script>

<text class="axis" x={getX(side / 2)} y="14" text-anchor="middle">Crash point of attempt 1</text>
<text class="axis" y={TOP - 6}>Attempt 2</text>
{#each lines.keys() as i (i)}
  {const centre = $derived((i + 0.5) * subject.faults.length)}
  <text class="axis" x={getX(centre)} y={TOP - 6} text-anchor="middle">{i + 1}</text>
  <text class="axis" x={toPercent(LEFT / 2)} y={TOP + centre * pitch} dy="0.35em">{i + 1}</text>
{/each}
{#each outcomes as { verdict, handler }, i (i)}
  {const [column, row] = $derived([Math.floor(i / side), i % side])}
  {const inset = $derived(pitch < MIN_NUMBER_PITCH && !isBad(verdict) ? 0.3 : 0.04)}
  <g class={{ bad: isBad(verdict) }}>
    <rect
      x={getX(column + inset)}
      y={TOP + (row + inset) * pitch}
      width={toPercent(((1 - 2 * inset) * (1 - LEFT)) / side)}
      height={(1 - 2 * inset) * pitch}
      rx="2"
    />
    {#if pitch >= MIN_NUMBER_PITCH}
      <text x={getX(column + 0.5)} y={TOP + (row + 0.5) * pitch} dy="0.35em">
        {countEffects(handler)[effect]}
      </text>
    {/if}
  </g>
{/each}
<text class="small" y={height - 6}>
  Cells count {EFFECT_WORDS[effect].noun}s. At each point: {order}.
</text>

<style>
.axis {
  font-size: 13px;
  font-weight: 700;
}
rect {
  fill: var(--fresh);
}
g text {
  fill: var(--on-fresh);
  font-weight: 800;
  text-anchor: middle;
}
.bad rect {
  fill: var(--danger);
}
.bad text {
  fill: var(--on-danger);
}
</style>
