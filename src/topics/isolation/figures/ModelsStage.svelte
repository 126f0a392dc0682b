<script lang="ts">
import { formatInteger } from '#core/format.ts';
import Button from '#drawing/controls/Button.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { ANOMALIES, type Anomaly } from '../engine/formal/anomalies.ts';
import { HISTORY_COUNTS } from '../engine/formal/counts.ts';
import { MODELS } from '../engine/formal/models.ts';
import {
  AXIOMS,
  findModel,
  listAllowedAnomalies,
  type modelsEngine,
} from '../engine/models/engine.ts';
import {
  ANOMALY_LINES,
  AXIOM_DESCRIPTIONS,
  HIERARCHY_EDGES,
  MODEL_BOXES,
  MODEL_NOTES,
  SHORT_TITLES,
} from './models-view.ts';

/**
 * Stage with the hierarchy of six consistency models, four axiom switches, and the anomalies
 * allowed.
 */
const stage = getStage<typeof modelsEngine>();
const { frame, controller } = $derived(stage);
const current = $derived(frame.state);
const model = $derived(findModel(current)?.id);
const allowed = $derived(listAllowedAnomalies(current));
const { total, allowedCounts: counts } = HISTORY_COUNTS.at(-1)!;

const LAYOUTS = ['wide', 'narrow'] as const;
/** Height of a model's box. */
const BOX_HEIGHT_PX = { wide: 42, narrow: 23 };

describePicture(() => ({
  Model: findModel(current)?.title ?? 'none of the six',
  Anomalies: ANOMALIES.map(
    ({ id, title }) => `${title}: ${allowed.includes(id) ? 'possible' : 'prevented'}`,
  ),
}));
</script>

{#snippet map(layout: 'wide' | 'narrow')}
  {#each HIERARCHY_EDGES as [from, to] (from + to)}
    {const [a, b] = $derived([MODEL_BOXES[from]![layout], MODEL_BOXES[to]![layout]])}
    {const x = $derived(a.width < b.width ? a.x + a.width / 2 : b.x + b.width / 2)}
    <line class="connector" x1="{x}%" x2="{x}%" y1={a.y + BOX_HEIGHT_PX[layout]} y2={b.y} />
  {/each}
  {#each MODELS as { id, title } (id)}
    {const { x, y, width } = $derived(MODEL_BOXES[id]![layout])}
    <svg
      x="{x}%"
      {y}
      width="{width}%"
      height={BOX_HEIGHT_PX[layout]}
      overflow="visible"
      class={['model', { here: id === model }]}
    >
      <rect width="100%" height={BOX_HEIGHT_PX[layout]} rx="4" />
      {#if layout === 'narrow'}
        <text class="tight" x="8" y="16">{SHORT_TITLES[id] ?? title}</text>
      {:else}
        <text class="name" x="10" y="18">{title}</text>
        <text class="more" x="10" y="35">{MODEL_NOTES[id]}</text>
      {/if}
    </svg>
  {/each}
{/snippet}

{#snippet anomalyCard(anomaly: Anomaly, i: number)}
  {const isAllowed = $derived(allowed.includes(anomaly.id))}
  <svg
    class={['accident wide', { can: isAllowed }]}
    x="{50 + (i % 3) * 17}%"
    y={Math.floor(i / 3) * 131}
    width="16%"
    height="127"
    overflow="visible"
  >
    <rect width="100%" height="127" rx="4" />
    <text class="name" x="10" y="19">{anomaly.title}</text>
    {#each ANOMALY_LINES[anomaly.id]! as line, row (row)}
      <text class="story" x="10" y={44 + row * 18}>{line}</text>
    {/each}
    <text class="verdict" x="96%" y="118" text-anchor="end">
      {isAllowed ? 'possible' : 'prevented'}
    </text>
  </svg>
  <svg
    class={['accident narrow', { can: isAllowed }]}
    x="{(i % 2) * 51}%"
    y={177 + Math.floor(i / 2) * 29}
    width="49%"
    height="23"
    overflow="visible"
  >
    <rect width="100%" height="23" rx="4" />
    <text class="tight" x="8" y="16">{anomaly.title}</text>
    <text class="verdict" x="96%" y="16" text-anchor="end">{isAllowed ? 'yes' : 'no'}</text>
  </svg>
{/snippet}

<div class="sheet models" style:height="328px">
  <Stage height={262} panelPlace="below">
    {#snippet picture()}
      {#each LAYOUTS as layout (layout)}<g class={layout}>{@render map(layout)}</g>{/each}
      {#each ANOMALIES as anomaly, i (anomaly.id)}{@render anomalyCard(anomaly, i)}{/each}
    {/snippet}
    {#snippet panel()}
      <h3>Histories that each model allows, of {formatInteger(total)} with four transactions</h3>
      <dl>
        {#each MODELS as { id, title }, i (id)}
          <div class={{ current: id === model }}>
            <dt>{title}</dt>
            <dd>{formatInteger(counts[i]!)}</dd>
          </div>
        {/each}
      </dl>
    {/snippet}
    {#snippet legend()}
      <Legend colours={[['active', 'selected model']]}>
        <LegendItem meaning="the lower model allows more" width={8}>
          <path class="connector" d="M0 -8V8" />
        </LegendItem>
        <LegendItem meaning="possible anomaly">
          <g class="accident can"><rect x="-7" y="-7" width="14" height="14" rx="3" /></g>
        </LegendItem>
      </Legend>
    {/snippet}
  </Stage>
  <div class="rules" role="group" aria-label="Axioms">
    {#each AXIOMS as axiom (axiom)}
      {const on = $derived(current.axioms.includes(axiom))}
      <Button
        class="has-content"
        data-name="rule-{axiom}"
        isPressed={on}
        disabled={!controller}
        onclick={() => controller?.act({ type: 'switch', axiom, on: !on })}
      >
        <span class="axiom">
          <span><strong>{axiom}</strong> {on ? 'on' : 'off'}</span><span class="description">
            {AXIOM_DESCRIPTIONS[axiom]}
          </span>
        </span>
      </Button>
    {/each}
  </div>
</div>

<style>
.narrow {
  display: none;
}
.connector {
  stroke: var(--edge);
  stroke-width: 2;
}
.model rect,
.accident > rect {
  fill: var(--card);
  stroke: var(--edge);
}
.here rect {
  fill: var(--active);
  stroke: var(--active-line);
  stroke-width: 2.5;
}
.here text {
  fill: var(--on-active);
}
.name {
  font-size: 14.5px;
  font-weight: 700;
}
.more,
.story {
  font-size: 12.5px;
}
.tight {
  font-size: 13px;
  font-weight: 650;
}
.verdict {
  font-size: 13px;
  font-weight: 700;
  fill: var(--soft);
}
.accident:not(.can) > rect {
  stroke-dasharray: 4 4;
  fill: none;
}
.can > rect {
  stroke: var(--danger);
  stroke-width: 2.5;
}
.can .verdict {
  fill: var(--danger-ink);
}
h3,
dl,
dd {
  margin: 0;
}
dl {
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
}
dl div {
  padding: 0 4px;
  font-size: 13px;
}
dd {
  font-weight: 700;
}
.current {
  background: var(--active-wash);
}
.rules {
  display: grid;
  grid-template-columns: repeat(4, minmax(0, 1fr));
  gap: 8px;
  margin-top: 8px;
}
.axiom {
  display: grid;
  align-content: center;
  min-height: 56px;
  margin-inline: -2px;
  font: 500 14px/1.25 var(--sans);
  text-align: left;
  white-space: normal;
}
/* Text of 18 pt needs the narrow layout, which leaves a slide no room for the legend. */
:global([data-view='slide'] .figure):has(.rules) {
  :global(.legend) {
    display: none;
  }
  --max-stage-width: 798px;
}
@container (max-width: 759px) {
  .wide {
    display: none;
  }
  .narrow {
    display: inline;
  }
  .models {
    height: auto !important;
  }
  dl div {
    display: flex;
    justify-content: space-between;
    width: 100%;
  }
  .rules {
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 6px;
    margin-top: 4px;
  }
  .axiom {
    min-height: 58px;
    margin-inline: -4px;
    font-size: 13px;
  }
}
@container (max-width: 339px) {
  .verdict {
    display: none;
  }
}
</style>
