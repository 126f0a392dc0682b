<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { formatInteger } from '#core/format.ts';
import Axis from '#drawing/Axis.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import { createXScale } from '#drawing/scale.ts';
import { getStage } from '#player/stage-context.ts';
import { getDocument, getSnapshot, type traceEngine } from '../engine/trace/engine.ts';
import LongText from './LongText.svelte';
import TraceExcerpt from './TraceExcerpt.svelte';
import { createArea, getMetadataBytesPerCharacter } from './trace-view.ts';

/** Stage with the size of a replica during a trace, beside its text, which is editable at the end. */
const stage = getStage<typeof traceEngine>();
const { frame, controller } = $derived(stage);
const current = $derived(frame.state);
const { recording, snapshotIndex } = $derived(current);
const snapshots = $derived(recording.snapshots);
const snapshot = $derived(getSnapshot(current));
const isEditable = $derived(snapshotIndex === snapshots.length - 1 && controller !== undefined);

/** CSS pixels. */
const CHART_TOP = 78;
const CHART_BOTTOM = 208;
const maxTotal = $derived(Math.max(4, ...snapshots.map(({ totalLength }) => totalLength)));
const x = $derived(createXScale(0, Math.max(1, recording.editCount)));
const y = $derived(scaleLinear([0, maxTotal], [CHART_BOTTOM, CHART_TOP]).nice(4));
const getArea = (measure: 'length' | 'totalLength', until: number) =>
  createArea(snapshots, (each) => each[measure], until, y.domain()[1]!);
const wholeArea = $derived(getArea('totalLength', snapshots.length - 1));
const { length, totalLength } = $derived(
  current.readerEdits.length > 0 ? getDocument(current) : snapshot,
);
const gauges = $derived([
  { name: 'Characters', value: formatInteger(length), unit: '' },
  { name: 'Tombstones', value: formatInteger(totalLength - length), unit: '' },
  {
    name: 'Metadata',
    value: getMetadataBytesPerCharacter(snapshots, snapshotIndex).toFixed(2),
    unit: 'bytes/char',
  },
]);

describePicture(() => ({
  'Edits replayed': `${formatInteger(snapshot.editCount)} of ${formatInteger(recording.editCount)}`,
  ...Object.fromEntries(gauges.map(({ name, value, unit }) => [name, `${value} ${unit}`.trim()])),
}));
</script>

<Stage height={CHART_BOTTOM + 42} panelWidth={440} isPanelBrief>
  {#snippet picture()}
    {#each gauges as { name, value, unit }, i (name)}
      <svg x="{i * 31}%" width={unit ? '38%' : '30%'} overflow="visible">
        <rect class="card" width="100%" height="50" rx="4" />
        <text class="small" x="8" y="18">{name}</text>
        <text class="strong" x="8" y="40">{value} <tspan class="small unit">{unit}</tspan></text>
      </svg>
    {/each}
    <text class="small" y={CHART_TOP - 7}>stored elements</text>
    <svg
      y={CHART_TOP}
      width="100%"
      height={CHART_BOTTOM - CHART_TOP}
      viewBox="0 0 100 100"
      preserveAspectRatio="none"
    >
      <rect class="card" width="100" height="100" />
      <path class="later" d={wholeArea} />
      <path class="tombstones" d={getArea('totalLength', snapshotIndex)} />
      <path class="characters" d={getArea('length', snapshotIndex)} />
    </svg>
    {#each y.ticks(4).filter((tick) => tick > 0) as tick (tick)}
      <line class="rule" x2="100%" y1={y(tick)} y2={y(tick)} />
      <text class="small" x="5" y={y(tick) + 15}>{formatInteger(tick)}</text>
    {/each}
    {const now = $derived(x(snapshot.editCount))}
    <line class="now" x1={now} x2={now} y1={CHART_TOP} y2={CHART_BOTTOM} />
    <Axis
      scale={x}
      y={CHART_BOTTOM}
      ticks={x.ticks(4).filter(Number.isInteger)}
      format={formatInteger}
    />
    <text class="small" x="50%" y={CHART_BOTTOM + 38} text-anchor="middle">edits replayed</text>
  {/snippet}
  {#snippet panel()}
    <h3>
      {#if isEditable}Final text: you can type here
      {:else if recording.agentCount > 1}Text at author {snapshot.agent + 1}’s cursor
      {:else}Text at the cursor{/if}
    </h3>
    <div class="page">
      {#if isEditable && controller}
        <LongText state={current} {controller} />
      {:else}
        <TraceExcerpt {snapshot} />
      {/if}
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'characters'],
        ['danger', 'tombstones'],
        ['tint', 'later edits'],
      ]}
    >
      <LegendItem meaning="now" width={4}><path class="now" d="M0-8V8" /></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.card {
  fill: var(--card);
}
.unit {
  font-weight: 400;
}
.later {
  fill: var(--tint);
}
.tombstones {
  fill: var(--danger);
}
.characters {
  fill: var(--calm);
}
.now {
  stroke: var(--active-line);
  stroke-width: 2.5;
}
h3 {
  margin: 0 0 4px;
}
.page {
  height: 210px;
}
:global(.teaching) .page {
  height: 105px;
}
@container (max-width: 379px) {
  .page {
    height: 105px;
  }
  :global(.teaching) .page {
    height: 42px;
  }
}
</style>
