<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import type { StageProps } from '#player/stage.ts';
import { CURE_IDS, CURE_STOP, CURES } from '../engine/cures.ts';
import { type curesEngine, describeOutcome, MAX_ROWS, SHOWN_SECONDS } from '../scenarios/cure.ts';
import CohortColumns from './CohortColumns.svelte';
import TryTile from './TryTile.svelte';

const { frame, controller }: StageProps<typeof curesEngine> = $props();
const { rows, pickCount } = $derived(frame.state);
const getPickCount = interpolate(() => pickCount);

const ROW = { top: 24, pitch: 53, columnsY: 22, height: 24 };
const COLUMNS = SHOWN_SECONDS.to - SHOWN_SECONDS.from;
const stop = {
  x: toPercent((CURE_STOP.at / 1000 - SHOWN_SECONDS.from) / COLUMNS),
  width: toPercent((CURE_STOP.duration / 1000 - 0.12) / COLUMNS),
};
/** Drawn fraction of the newest row, which appears second by second. */
const progress = $derived(Math.min(1, Math.max(0, getPickCount() - pickCount + 1)));
/** Distance in rows that the picked rows still have to move up, once the oldest is dropped. */
const scroll = $derived(pickCount < MAX_ROWS ? 0 : 1 - progress);

function pick({ currentTarget: select }: { currentTarget: HTMLSelectElement }) {
  controller?.act({ type: 'cure', cure: select.value as (typeof CURE_IDS)[number] });
  select.value = '';
}
</script>

<Stage height={336}>
  {#snippet picture()}
    <text class="soft" x={stop.x} y="10">stop</text>
    <rect class="wall" {...stop} y="15" height="5" rx="2" />
    <text class="small" x="100%" y="10" text-anchor="end">who was answered, second by second</text>
    {#each { length: MAX_ROWS - rows.length }, i (i)}
      <rect
        class="well"
        y={ROW.top + (rows.length + i) * ROW.pitch + ROW.columnsY}
        width="99.6%"
        height={ROW.height}
        rx="3"
      />
    {/each}
    {#each rows as row, i (row.cure)}
      {@const [recovery, loss] = describeOutcome(row)}
      {@const drawnCount = Math.ceil(COLUMNS * (i === rows.length - 1 ? progress : 1))}
      <g transform="translate(0 {ROW.top + (i === 0 ? 0 : i + scroll) * ROW.pitch})">
        <text class="name" y="16">{CURES[row.cure].label}</text>
        {#if drawnCount === COLUMNS}
          <text
            class="outcome"
            class:stuck={row.recoveryTime === null}
            x="100%"
            y="16"
            text-anchor="end"
          >
            {recovery}, {loss} lost
          </text>
        {/if}
        <CohortColumns
          cohorts={row.cohorts.slice(0, drawnCount)}
          count={COLUMNS}
          y={ROW.columnsY}
          height={ROW.height}
        />
      </g>
    {/each}
  {/snippet}
  {#snippet overlay()}
    {#if controller}
      <select class="button" aria-label="Pick a cure" onchange={pick}>
        <option value="">Pick a cure…</option>
        {#each CURE_IDS.slice(1) as cure (cure)}
          <option value={cure} disabled={rows.some((row) => row.cure === cure)}>
            {CURES[cure].label}
          </option>
        {/each}
      </select>
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend colours={[['fresh', 'answered']]}>
      <LegendItem meaning="not answered"><TryTile size={13} isAbandoned /></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.name {
  font-weight: 700;
}
.outcome {
  font-variant-numeric: tabular-nums;
}
text.stuck {
  fill: var(--danger-ink);
  font-weight: 700;
}
select {
  position: absolute;
  bottom: 0;
  left: 0;
  border: 2px solid var(--accent);
}
@container (width < 420px) {
  text:is(.name, .outcome) {
    font-size: 14px;
  }
}
@container (width < 330px) {
  text:is(.name, .outcome) {
    font-size: 12px;
  }
}
</style>
