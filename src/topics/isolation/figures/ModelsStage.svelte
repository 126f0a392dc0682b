<script lang="ts">
import { formatInteger, formatList } from '#core/format.ts';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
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
const { frame, controller }: StageProps<typeof modelsEngine> = $props();
const current = $derived(frame.state);
const model = $derived(findModel(current)?.id);
const allowed = $derived(listAllowedAnomalies(current));
const { total, allowedCounts: counts } = HISTORY_COUNTS.at(-1)!;

const LAYOUTS = ['wide', 'narrow'] as const;
/** Height of a model's box. */
const BOX_HEIGHT_PX = { wide: 42, narrow: 23 };
</script>

{#snippet map(layout: 'wide' | 'narrow')}
  {#if layout === 'wide'}
    {#each HIERARCHY_EDGES as [from, to] (from + to)}
      {@const [a, b] = [MODEL_BOXES[from]!.wide, MODEL_BOXES[to]!.wide]}
      {@const x = a.width < b.width ? a.x + a.width / 2 : b.x + b.width / 2}
      <line class="connector" x1="{x}%" x2="{x}%" y1={a.y + BOX_HEIGHT_PX.wide} y2={b.y} />
    {/each}
  {/if}
  {#each MODELS as { id, title } (id)}
    {@const { x, y, width } = MODEL_BOXES[id]![layout]}
    <svg
      x="{x}%"
      {y}
      width="{width}%"
      height={BOX_HEIGHT_PX[layout]}
      overflow="visible"
      class="model"
      class:here={id === model}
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
  {@const isAllowed = allowed.includes(anomaly.id)}
  <svg
    class="accident wide"
    class:can={isAllowed}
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
      {isAllowed ? 'can happen' : 'cannot'}
    </text>
  </svg>
  <svg
    class="accident narrow"
    class:can={isAllowed}
    x="{(i % 2) * 51}%"
    y={114 + Math.floor(i / 2) * 27}
    width="49%"
    height="23"
    overflow="visible"
  >
    <rect width="100%" height="23" rx="4" />
    <text class="tight" x="8" y="16">{anomaly.title}</text>
    <text class="verdict" x="96%" y="16" text-anchor="end">{isAllowed ? 'yes' : 'no'}</text>
  </svg>
{/snippet}

<div class="sheet models" style:height="334px">
  <Stage height={262}>
    {#snippet picture()}
      {#each LAYOUTS as layout (layout)}<g class={layout}>{@render map(layout)}</g>{/each}
      {#each ANOMALIES as anomaly, i (anomaly.id)}{@render anomalyCard(anomaly, i)}{/each}
    {/snippet}
    {#snippet panel()}
      <p>
        Below a model stands what allows more. Of {formatInteger(total)} histories of four transactions,
        {formatList(
          MODELS.map(
            ({ title }, i) => `${title.toLowerCase()} allows ${formatInteger(counts[i]!)}`,
          ),
        )}.
      </p>
      <p>
        Read committed is below all six. The repeatable read of MariaDB and MySQL is none of them:
        there a transaction can read something else than it has just written.
      </p>
    {/snippet}
  </Stage>
  <div class="rules" role="group" aria-label="Rules" data-kept>
    {#each AXIOMS as axiom (axiom)}
      {@const on = current.axioms.includes(axiom)}
      <button
        type="button"
        class="has-content"
        data-name="rule-{axiom}"
        aria-pressed={on}
        disabled={!controller}
        onclick={() => controller?.act({ type: 'switch', axiom, on: !on })}
      >
        <span><strong>{axiom}</strong> {on ? 'on' : 'off'}</span><span class="description">
          {AXIOM_DESCRIPTIONS[axiom]}
        </span>
      </button>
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
.rules {
  display: grid;
  grid-template-columns: repeat(4, minmax(0, 1fr));
  gap: 8px;
  margin-top: 8px;
}
button {
  display: grid;
  align-content: center;
  min-height: 58px;
  padding: 4px 10px;
  border: 1.5px solid var(--edge);
  border-radius: 6px;
  background: none;
  color: var(--ink);
  font: 500 14px/1.25 var(--sans);
  text-align: left;
  cursor: pointer;
}
button[aria-pressed='true'] {
  background: var(--ink);
  color: var(--paper);
}
@container (max-width: 759px) {
  .wide {
    display: none;
  }
  .narrow {
    display: inline;
  }
  .models :global(.sheet) {
    height: 196px !important;
  }
  .rules {
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 6px;
    margin-top: 4px;
  }
  button {
    min-height: 60px;
    padding: 2px 8px;
    font-size: 13px;
  }
}
@container (max-width: 339px) {
  .verdict {
    display: none;
  }
}
</style>
