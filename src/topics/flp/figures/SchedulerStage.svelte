<script lang="ts">
import { attachArrowKeys } from '#drawing/arrow-keys.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import type { flpEngine } from '../engine/run/engine.ts';
import { readAnalysis, readExploredCount, requestAnalysis } from './analysis-store.svelte.ts';
import Glyph from './Glyph.svelte';
import { createGraphDrawing, HEIGHT } from './graph-drawing.ts';
import ProcessCard from './ProcessCard.svelte';
import { createSchedulerView } from './scheduler-view.ts';
import { VALENCY_PHRASES } from './valency-phrases.ts';
import { createWitnessView, joinTruncated } from './witness-view.ts';

/** The configuration graph of the run, with a card for each process. */
const { frame, frames, controller }: StageProps<typeof flpEngine> = $props();
const analysis = $derived(readAnalysis(frame.state));
const view = $derived(createSchedulerView(frame, analysis));
$effect(() => {
  requestAnalysis(frame.state);
});
/** Whether valencies are hidden, so that the reader can guess them. */
let isValencyHidden = $state(false);
const drawing = $derived(
  createGraphDrawing(frame, frames, analysis, readExploredCount(frame.state)),
);
const currentNode = $derived(drawing.nodes.find(({ isCurrent }) => isCurrent));
const witnesses = $derived(
  analysis && createWitnessView(frame.state, analysis, controller?.selection.node),
);
const VALENCY_NAMES = [
  ['bivalent', 'bivalent'],
  ['zero', '0-valent'],
  ['one', '1-valent'],
  ['blocked', 'no decision'],
] as const;
const getFirstOptionIndex = (p: number) =>
  view.rows.slice(0, p).reduce((sum, { options }) => sum + options.length, 0);
/** Process that took this frame's step, which the drawn faces turn to; -1 for none. */
const activeProcess = $derived(view.rows.findIndex(({ isActive }) => isActive));
const getGaze = (p: number) =>
  [activeProcess < 0 || activeProcess === p ? 0.5 : Math.sign(activeProcess - p) * 0.9, 0] as const;
</script>

<Stage
  height={HEIGHT}
  overlay={controller && presses}
  panelWidth={420}
  panelHeight={{ wide: 344, narrow: 568 }}
>
  {#snippet picture()}
    {#if !analysis}<text
        class="label soft"
        aria-busy="true"
        x="50%"
        y={HEIGHT / 2}
        text-anchor="middle"
      >
        Working out all that can happen …
      </text>{/if}
    {#each drawing.edges as { from, to, kind }, i (`${i} ${kind}`)}
      <line
        class="edge {isValencyHidden && kind !== 'run' ? 'plain' : kind}"
        x1={toPercent(from.x)}
        y1={from.y}
        x2={toPercent(to.x)}
        y2={to.y}
      />
    {/each}
    <g class="processes">
      {#each view.rows as { p, name, stopped, output } (p)}
        <g transform="translate({24 + p * 50} 42)">
          <Machine width={40} isSilent={stopped} gaze={getGaze(p)}>
            <text class="name" y="5" text-anchor="middle">{name}</text>
          </Machine>
          {#if output !== null}
            <g data-shared-id="decision {p}" transform="translate(17 -32) scale(1.42)">
              <Glyph valency={output === 0 ? 'zero' : 'one'} x={0} y={0} r={7.5} />
            </g>
          {/if}
        </g>
      {/each}
    </g>
    {#each drawing.nodes.filter(({ isCurrent }) => !isCurrent) as { id, x, y, valency, runPart, node } (id)}
      <svg x={toPercent(x)} {y} overflow="visible">
        {#if node === controller?.selection.node}<circle class="picked" r="13" />{/if}
        <Glyph
          valency={isValencyHidden ? null : valency}
          x={0}
          y={0}
          r={runPart === 'run' ? 8 : 6.5}
        />
      </svg>
    {/each}
    {#each drawing.eventLabels as { name, x, y }, i (i)}
      <text
        class="event small"
        data-shared-id="event {i}"
        data-motion-phase="2"
        x={toPercent(x)}
        y={y - 12}
        text-anchor="middle"
      >
        {name}
      </text>
    {/each}
    {#if currentNode}
      <SharedElement name="here" x={toPercent(currentNode.x)} y={currentNode.y}>
        <circle class="here" r="21" />
        <Glyph valency={isValencyHidden ? null : currentNode.valency} x={0} y={0} r={13} />
        {#if currentNode.isCritical && !isValencyHidden}<text
            class="critical"
            y="38"
            text-anchor="middle"
          >
            critical
          </text>{/if}
      </SharedElement>
    {/if}
  {/snippet}
  {#snippet panel()}
    <div class="scheduler">
      <div class="top">
        <p>
          {drawing.title}. {view.valency && !isValencyHidden
            ? `Here ${VALENCY_PHRASES[view.valency]}. `
            : ''}{view.fairnessNote}
        </p>
        {#if controller}
          <button
            type="button"
            data-name="hide"
            aria-pressed={isValencyHidden}
            onclick={() => (isValencyHidden = !isValencyHidden)}
          >
            {isValencyHidden ? 'Show valency' : 'Hide valency'}
          </button>
        {/if}
      </div>
      <div class="cards" data-arrows="" {@attach controller && attachArrowKeys(1)}>
        {#each view.rows as row (row.p)}
          <ProcessCard
            {row}
            {isValencyHidden}
            firstOptionIndex={getFirstOptionIndex(row.p)}
            onstep={controller && ((option) => controller.act(option.action))}
            onstop={controller && (() => controller.act({ type: 'stop', p: row.p }))}
          />
        {/each}
      </div>
      {#if witnesses && !isValencyHidden}
        <div class="witnesses">
          <h3>{witnesses.title}</h3>
          {#each witnesses.paths as { value, names, actions } (value)}
            <p class="why">
              <svg viewBox="-11 -11 22 22" width="22" height="22" aria-hidden="true">
                <Glyph valency={value === 0 ? 'zero' : 'one'} x={0} y={0} r={8} />
              </svg>
              {#if names === null}no schedule decides {value} any more
              {:else if names.length === 0}has been decided
              {:else}
                <span class="schedule-text">{joinTruncated(names, 24)}</span>
                {#if controller && actions.length > 0}
                  <button
                    type="button"
                    data-name="why-{value}"
                    aria-label="Play it: the shortest way to {value}, {names.join(' ')}"
                    onclick={() => actions.forEach(controller.act)}
                  >
                    Play it
                  </button>
                {/if}
              {/if}
            </p>
          {/each}
        </div>
      {/if}
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend>
      {#each VALENCY_NAMES as [valency, meaning] (valency)}
        <LegendItem {meaning}><Glyph {valency} x={0} y={0} r={8} /></LegendItem>
      {/each}
    </Legend>
  {/snippet}
</Stage>

{#snippet presses()}
  <div>
    {#each drawing.nodes as { id, node, x, y, valency } (id)}
      <button
        type="button"
        tabindex="-1"
        data-name="node-{id}"
        aria-label="Configuration {node}: {isValencyHidden || !valency
          ? 'not shown'
          : VALENCY_PHRASES[valency]}"
        style="left: calc({toPercent(x)} - 12px); top: {y - 12}px; width: 24px; height: 24px"
        onclick={() => controller?.select('node', node === controller.selection.node ? null : node)}
      ></button>
    {/each}
  </div>
{/snippet}

<style>
/* Keeps the label legible over edges. */
.event {
  --soft: var(--ink);
  stroke: var(--board);
  stroke-width: 5px;
  paint-order: stroke;
}
.edge {
  stroke: var(--edge);
}
.run {
  stroke: var(--accent);
  stroke-width: 5;
  stroke-linecap: round;
}
.ahead {
  stroke: var(--accent);
  stroke-width: 1.6;
  stroke-dasharray: 5 4;
}
.zero {
  stroke: var(--a);
  stroke-width: 3;
}
.one {
  stroke: var(--b);
  stroke-width: 3;
}
.gone {
  opacity: 0.35;
  stroke-dasharray: 2 4;
}
.here {
  fill: var(--card);
  stroke: var(--accent);
  stroke-width: 3;
}
.picked {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2;
}
.name {
  font-size: 17px;
  font-weight: 700;
}
.critical {
  font-weight: 700;
  fill: var(--accent);
}
.scheduler {
  --control-height: 44px;
  display: grid;
  gap: 4px;
  font-size: 13px;
  line-height: 1.3;
}
.top,
.witnesses,
.why {
  display: flex;
  align-items: center;
  gap: 2px 6px;
}
.witnesses {
  flex-wrap: wrap;
}
.scheduler p {
  margin: 0;
}
.scheduler button {
  flex: none;
  padding: 0 5px;
}
.top p {
  flex: 1;
}
.cards {
  display: grid;
  gap: 3px;
}
@media (pointer: fine) and (min-width: 940px) {
  .scheduler {
    --control-height: 24px;
  }
}
@container (max-width: 699px) {
  .processes {
    transform: scale(0.72);
  }
  .critical {
    translate: -8px 16px;
  }
}
@container (max-width: 559px) {
  .event {
    display: none;
  }
}
</style>
