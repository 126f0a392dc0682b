<script lang="ts">
import { formatInteger } from '#core/format.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import { getDocument, getSnapshot, type traceEngine } from '../engine/trace/engine.ts';
import LongText from './LongText.svelte';
import { createCurve, getMetadataBytesPerCharacter } from './trace-view.ts';

/** Stage with an excerpt of a replayed trace, a chart of its size, and an editor at its end. */
const { frame, controller }: StageProps<typeof traceEngine> = $props();
const current = $derived(frame.state);
const { recording } = $derived(current);
const { snapshots } = $derived(recording);
const snapshot = $derived(getSnapshot(current));
const isAtEnd = $derived(current.snapshotIndex === snapshots.length - 1);
/** Index of the caret in the excerpt. */
const caret = $derived(snapshot.editPosition - snapshot.excerptStart);
const excerpt = $derived([...snapshot.excerpt]);
const CHARACTERS_BEFORE_CARET = 260;

/** CSS pixels. */
const PAGE_HEIGHT = 220;
const CHART_HEIGHT = 70;
const maxValue = $derived(Math.max(...snapshots.map(({ totalLength }) => totalLength)));
const box = $derived({ width: 100, height: CHART_HEIGHT, maxValue });
const visibleCurve = $derived(createCurve(snapshots, (m) => m.length, current.snapshotIndex, box));
const totalCurve = $derived(
  createCurve(snapshots, (m) => m.totalLength, current.snapshotIndex, box),
);
const length = $derived(
  current.readerEdits.length > 0 ? getDocument(current).length : snapshot.length,
);
const total = $derived(
  current.readerEdits.length > 0 ? getDocument(current).totalLength : snapshot.totalLength,
);
const facts = $derived([
  {
    name: 'Edits',
    value: `${formatInteger(snapshot.editCount)} of ${formatInteger(recording.editCount)}`,
  },
  { name: 'Letters', value: formatInteger(length) },
  { name: 'Tombstones', value: formatInteger(total - length) },
  {
    name: 'Extra bytes per letter',
    value: getMetadataBytesPerCharacter(snapshots, current.snapshotIndex).toFixed(2),
  },
]);
const id = $props.id();
</script>

<Stage height={PAGE_HEIGHT + CHART_HEIGHT + 8} overlay={page}>
  {#snippet picture()}
    <symbol {id} viewBox="0 0 100 {CHART_HEIGHT}" preserveAspectRatio="none">
      <path class="curve kept" d={totalCurve.d} />
      <path class="curve" d={visibleCurve.d} />
      <path class="now" d="M{visibleCurve.currentPoint.x} 0V{CHART_HEIGHT}" />
    </symbol>
    <use href="#{id}" y={PAGE_HEIGHT + 2} width="100%" height={CHART_HEIGHT} />
  {/snippet}
  {#snippet panel()}
    <p>
      <strong>{recording.name}.</strong>
      {isAtEnd
        ? 'This is the end: type on.'
        : recording.agentCount > 1
          ? `Author ${snapshot.agent + 1} of ${recording.agentCount} writes.`
          : ''}
    </p>
    <table>
      <tbody>
        {#each facts as { name, value } (name)}<tr>
            <th scope="row">{name}</th><td>{value}</td>
          </tr>{/each}
      </tbody>
    </table>
  {/snippet}
  {#snippet legend()}
    <Legend>
      <LegendItem meaning="letters"><path class="curve" d="M-9 0H9" /></LegendItem>
      <LegendItem meaning="letters and tombstones">
        <path class="curve kept" d="M-9 0H9" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

{#snippet page()}
  <div class="page" style:height="{PAGE_HEIGHT - 6}px">
    {#if isAtEnd && controller}
      <LongText state={current} {controller} />
    {:else}
      {@const before = excerpt.slice(Math.max(0, caret - CHARACTERS_BEFORE_CARET), caret).join('')}
      <div class="window">
        <div class="anchor">
          <div data-before={before}><p>{before}<i></i>{excerpt.slice(caret).join('')}</p></div>
        </div>
      </div>
    {/if}
  </div>
{/snippet}

<style>
.page {
  position: absolute;
  inset: 0 0 auto;
  overflow: hidden;
  border-radius: 6px;
  background: var(--card);
}
p {
  overflow-wrap: anywhere;
}
td {
  font-weight: 700;
  text-align: right;
}
.window {
  height: 9lh;
  margin: 12px 16px;
  overflow: hidden;
  font: 14px/21px var(--mono);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
/* A hidden copy of the text before the caret overflows upwards, which keeps the caret in view. */
.anchor {
  display: flex;
  flex-direction: column;
  justify-content: flex-end;
  max-height: 8lh;
}
[data-before] {
  position: relative;
}
[data-before]::before {
  content: attr(data-before);
  visibility: hidden;
}
.window p {
  position: absolute;
  inset: 0 0 auto;
  margin: 0;
  font: inherit;
}
i {
  display: inline-block;
  width: 3px;
  height: 17px;
  margin: 0 -1px -3px;
  background: var(--active-line);
}
.curve,
.now {
  fill: none;
  stroke: var(--a);
  stroke-width: 2;
  vector-effect: non-scaling-stroke;
}
.kept {
  stroke: var(--edge);
  stroke-dasharray: 4 3;
}
.now {
  stroke: var(--accent);
}
</style>
