<script lang="ts">
import Axis from '#drawing/Axis.svelte';
import Menu from '#drawing/controls/Menu.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { createXScale } from '#drawing/scale.ts';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { MITIGATION_IDS, MITIGATION_STALL, MITIGATIONS } from '../engine/mitigations.ts';
import {
  describeOutcome,
  MAX_ROWS,
  type mitigationsEngine,
  SHOWN_SECONDS,
} from '../scenarios/mitigation.ts';
import CohortColumns from './CohortColumns.svelte';
import SettingsRow from './SettingsRow.svelte';

const stage = getStage<typeof mitigationsEngine>();
const { frame, controller } = $derived(stage);
const { rows, pickCount } = $derived(frame.state);
const getPickCount = interpolate(() => pickCount);

const ROW = { top: 24, pitch: 53, columnsY: 22, height: 24 };
const COLUMNS = SHOWN_SECONDS.to - SHOWN_SECONDS.from;
const stop = {
  x: toPercent((MITIGATION_STALL.at / 1000 - SHOWN_SECONDS.from) / COLUMNS),
  width: toPercent((MITIGATION_STALL.duration / 1000 - 0.12) / COLUMNS),
};
/** Drawn fraction of the newest row, which appears second by second. */
const progress = $derived(Math.min(1, Math.max(0, getPickCount() - pickCount + 1)));
/** Distance in rows that the picked rows still have to move up, once the oldest is dropped. */
const scroll = $derived(pickCount < MAX_ROWS ? 0 : 1 - progress);

const unusedIds = $derived(
  MITIGATION_IDS.slice(1).filter((id) => !rows.some((row) => row.cure === id)),
);

describePicture(() => ({
  Mitigations: [
    ['Mitigation', 'Recovery', 'Requests that failed'],
    ...rows.map((row) => [MITIGATIONS[row.cure].label, ...describeOutcome(row)]),
  ],
}));
</script>

<Stage height={314} panel={menu} panelPlace="below" isPanelBrief>
  {#snippet picture()}
    <text class="small" x={stop.x} y="11">stall</text>
    <rect class="stall" {...stop} y="15" height="6" rx="2" />
    <text class="small" x="100%" y="11" text-anchor="end">one column per second of arrivals</text>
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
      {const [recovery, loss] = $derived(describeOutcome(row))}
      {const drawnCount = $derived(Math.ceil(COLUMNS * (i === rows.length - 1 ? progress : 1)))}
      <g transform="translate(0 {ROW.top + (i === 0 ? 0 : i + scroll) * ROW.pitch})">
        <text class="name" y="16">{MITIGATIONS[row.cure].label}</text>
        {#if drawnCount === COLUMNS}
          <text
            class={['outcome', { stuck: row.recoveryTime === null }]}
            x="100%"
            y="16"
            text-anchor="end"
          >
            {recovery}<tspan class="wide">, {loss} requests failed</tspan>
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
    <Axis
      scale={createXScale(SHOWN_SECONDS.from, SHOWN_SECONDS.to)}
      y={ROW.top + MAX_ROWS * ROW.pitch - 3}
      ticks={[10, 15, 20, 25, 30, 35]}
      format={(seconds) => `${seconds} s`}
    />
  {/snippet}
  {#snippet legend()}
    <Legend colours={[['fresh', 'requests that succeeded']]}>
      <LegendItem meaning="requests that failed">
        <rect class="failed" x="-6" y="-7" width="12" height="14" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

{#snippet menu()}
  <SettingsRow>
    <Menu
      label="Add a mitigation"
      labelPlace="hidden"
      placeholder="Add a mitigation…"
      options={unusedIds.map((id) => [id, MITIGATIONS[id].label] as const)}
      onchange={(cure) => controller?.act({ type: 'cure', cure })}
    />
  </SettingsRow>
{/snippet}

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
.stall {
  fill: var(--active);
  stroke: var(--active-line);
}
.failed {
  fill: none;
  stroke: var(--danger);
  stroke-width: 1.6;
  stroke-dasharray: 4 3;
}
@container (width < 600px) {
  .wide {
    display: none;
  }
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
