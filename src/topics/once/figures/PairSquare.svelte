<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import type { Outcome } from '../engine/board-state.ts';
import { getMainEffect } from '../engine/board-state.ts';
import { isBad } from '../engine/cuts.ts';
import { countEffects } from '../engine/handler.ts';
import { getBaseLine } from '../engine/program.ts';

/** Outcomes of two cuts in a row: the first across, the second down. */
interface Props {
  outcomes: readonly Outcome[];
  top: number;
  height: number;
  /** Whether there is a margin at the left for the names of the rows. */
  hasRowNames: boolean;
}
const { outcomes, top, height, hasRowNames }: Props = $props();
const { program } = $derived(outcomes[0]!.handler);
const side = $derived(Math.sqrt(outcomes.length));
const pitch = $derived(height / side);
/** Least pitch at which a cell shows its count. Below it a bad cell is full, and a good one a dot. */
const MIN_NUMBER_PITCH = 18;
</script>

<text class="name soft" y="11">First cut across, second down, each before…</text>
{#each program as line, i (line)}
  {@const centre = (i + 0.5) / program.length}
  <text class="name" x={toPercent(centre)} y={top - 6} text-anchor="middle">
    {getBaseLine(line)}
  </text>
  {#if hasRowNames}<text
      class="name"
      x="-8"
      y={top + centre * height}
      dy="0.35em"
      text-anchor="end"
    >
      {getBaseLine(line)}
    </text>{/if}
{/each}
{#each outcomes as { verdict, handler }, i (i)}
  {@const [column, row] = [Math.floor(i / side), i % side]}
  {@const inset = pitch < MIN_NUMBER_PITCH && !isBad(verdict) ? 0.3 : 0.04}
  <g class:bad={isBad(verdict)}>
    <rect
      x={toPercent((column + inset) / side)}
      y={top + (row + inset) * pitch}
      width={toPercent((1 - 2 * inset) / side)}
      height={(1 - 2 * inset) * pitch}
      rx="2"
    />
    {#if pitch >= MIN_NUMBER_PITCH}
      <text x={toPercent((column + 0.5) / side)} y={top + (row + 0.5) * pitch} dy="0.35em">
        {countEffects(handler)[getMainEffect(handler.program)]}
      </text>
    {/if}
  </g>
{/each}

<style>
.name {
  font-size: 12px;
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
