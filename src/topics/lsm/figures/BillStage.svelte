<script lang="ts">
import { range, sum } from 'd3-array';
import { formatInteger } from '#core/format.ts';
import Block from '#drawing/Block.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Slider from '#drawing/Slider.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { formatUngroupedCount } from '../engine/sim/phrases.ts';
import { getCurrentStep, type writeCostEngine } from '../engine/write-costs/engine.ts';
import { deeperBillScenario } from '../scenarios/write-cost.ts';
import {
  BODY,
  FILES,
  getEntryY,
  getKeyRange,
  getLaneTop,
  HEIGHT,
  LANE_STEP,
  layOutLevel,
  layOutReceipt,
  RECEIPT_LEFT,
  TREE_WIDTH,
} from './bill-view.ts';

const stage = getStage<typeof writeCostEngine>();
const { frame, scenario, controller } = $derived(stage);
const costs = $derived(frame.state);
const { config } = $derived(costs);
const step = $derived(getCurrentStep(costs));
const { kind, entryWrites, tableWrite, averages } = $derived(step);
const isDeep = $derived(scenario.id === deeperBillScenario.id);
const levels = $derived(isDeep ? [0, 1, 2, 3] : [0, 1, 2]);
const entryY = $derived(getEntryY(step));
const lines = $derived(layOutReceipt(entryWrites));
/** Ruled lines of the list that are still unused. */
const emptyLines = $derived(range(BODY.top + 30 * (lines.length + 1), BODY.bottom, 30));
const hasNewLine = $derived(['log', 'flush', 'descent', 'rewrite'].includes(kind));
const offersLevel = $derived(controller !== undefined && !isDeep && kind !== 'start');

const TOTAL_Y = HEIGHT - 14;
const BUTTON = { top: getLaneTop(3) + 1, height: 44, left: 0.02, width: TREE_WIDTH - 0.04 };
/** Kilobytes of the average at which a bar is as wide as the button. */
const FULL_BAR_KILOBYTES = 7;
/** Gap between neighbouring files, as a fraction of the width. */
const FILE_GAP = 0.002;

const toFraction = (key: number): number => (TREE_WIDTH * key) / config.keys;
const toX = (key: number): string => toPercent(toFraction(key));

async function addLevel(): Promise<void> {
  await controller?.open(deeperBillScenario);
  controller?.playToEnd('through');
}

function followKey(key: number): void {
  controller?.configure?.({ ...config, key }, { pace: 'through' });
}

describePicture(() => ({
  'Writes since this entry': step.age > 0 && formatInteger(step.age),
  'SSTables in each level': levels
    .map((level) => `L${level}: ${step.levels[level]!.length}`)
    .join(', '),
  'Written for the average entry': kind === 'average' && `${sum(averages).toFixed(1)} KB`,
  'Writes of this entry': lines.map(
    ({ label, note, kilobytes }) => `${label}${note ? `, ${note}` : ''}: ${kilobytes} KB`,
  ),
}));
</script>

{#snippet tree()}
  <text class="small" y="22">Keys 0 to {formatInteger(config.keys - 1)} →</text>
  {#each [-1, ...levels] as level (level)}
    {@const y = getLaneTop(level)}
    <text class="lane" y={y + 14}>{level < 0 ? 'Memtable' : `L${level}`}</text>
    <rect
      class="well"
      width={toPercent(TREE_WIDTH)}
      y={y + FILES.offset}
      height={FILES.height + 3}
      rx="2"
    />
    {#if level >= 0}<text class="small" x={toPercent(TREE_WIDTH)} y={y + 14} text-anchor="end">
        {formatUngroupedCount(step.levels[level]!.length, 'SSTable')}
      </text>{/if}
  {/each}
  {#each levels as level (level)}
    {#each layOutLevel(step, level) as { name, tone, from, to, y, height } (name)}
      <Block
        {name}
        {tone}
        x={toX(from)}
        width={toPercent(Math.max(FILE_GAP, toFraction(to - from) - FILE_GAP))}
        {y}
        {height}
      />
    {/each}
  {/each}
  {#if tableWrite && tableWrite.upperInputs.length > 0}
    {@const { from, to } = getKeyRange(tableWrite.upperInputs)}
    <rect
      class="trail"
      x={toX(from)}
      width={toX(to - from)}
      y={getLaneTop(tableWrite.outputLevel - 1) + FILES.offset}
      height={FILES.height + 2}
      rx="2"
    />
  {/if}
  {#if kind === 'start'}
    <text class="strong" x={toPercent(TREE_WIDTH - 0.03)} dx="-16" y="23" text-anchor="end">
      1 KB
    </text>
  {/if}
  {#if kind === 'start' || entryY !== null}
    <SharedElement
      name="entry"
      x={kind === 'start' ? toPercent(TREE_WIDTH - 0.03) : toX(config.key + 0.5)}
      y={entryY ?? 17}
    >
      <path class="entry" d={isDeep ? 'M0-7 7 0 0 7-7 0z' : 'M0-11 11 0 0 11-11 0z'} />
    </SharedElement>
  {/if}
  {#if step.age > 0}<text y={TOTAL_Y}>
      {formatInteger(step.age)}
      {step.age === 1 ? 'write' : 'writes'} later
    </text>{/if}
{/snippet}

{#snippet slip(left: number, right: number, title: string, total: string)}
  <rect class="paper" x={toPercent(left)} width={toPercent(right - left)} height={HEIGHT} rx="2" />
  <text class="title" x={toPercent(left + 0.02)} y="25">{title}</text>
  <line
    class="sum-rule"
    x1={toPercent(left + 0.02)}
    x2={toPercent(right - 0.02)}
    y1={BODY.bottom + 4}
    y2={BODY.bottom + 4}
  />
  <text x={toPercent(left + 0.02)} y={TOTAL_Y}>written</text>
  <text class="sum" x={toPercent(right - 0.02)} y={TOTAL_Y} text-anchor="end">{total} KB</text>
{/snippet}

{#snippet average()}
  {@render slip(0, TREE_WIDTH, 'Average entry', sum(averages).toFixed(1))}
  {#each averages as kilobytes, i (i)}
    {@const y = BODY.top + i * LANE_STEP}
    <text x="2%" y={y + 20}>{['WAL', 'flush'][i] ?? `into L${i - 1}`}</text>
    <text class="number" x={toPercent(TREE_WIDTH - 0.02)} y={y + 20} text-anchor="end">
      {kilobytes.toFixed(1)} KB
    </text>
    <rect
      class="bar"
      x="2%"
      width={toPercent(BUTTON.width * Math.min(1, kilobytes / FULL_BAR_KILOBYTES))}
      y={y + 27}
      height="12"
      rx="2"
    />
  {/each}
{/snippet}

<Stage height={HEIGHT} panelPlace="below" panel={controller && keyPicker}>
  {#snippet picture()}
    {@render slip(RECEIPT_LEFT, 1, 'This entry', String(entryWrites.length))}
    {#if kind === 'average'}{@render average()}{:else}{@render tree()}{/if}
    {#each emptyLines as y (y)}
      <line class="rule" x1={toPercent(RECEIPT_LEFT + 0.02)} x2="98%" y1={y} y2={y} />
    {/each}
    {#each lines as { id, label, note, kilobytes, y, height } (id)}
      {@const isNew = hasNewLine && id === entryWrites.length - 1}
      <g
        class="line"
        class:new={isNew}
        data-shared-id="line-{id}"
        data-motion-phase={isNew ? 2 : undefined}
      >
        <rect x={toPercent(RECEIPT_LEFT)} width={toPercent(1 - RECEIPT_LEFT)} {y} {height} />
        <text x={toPercent(RECEIPT_LEFT + 0.02)} y={y + height / 2 + 5}>{label}</text>
        <text class="note" x="74%" y={y + height / 2 + 5}>{note}</text>
        <text class="number" x="98%" y={y + height / 2 + 5} text-anchor="end">{kilobytes} KB</text>
      </g>
    {/each}
    {#if offersLevel}
      <rect
        class="offer"
        class:due={kind === 'average'}
        x={toPercent(BUTTON.left)}
        width={toPercent(BUTTON.width)}
        y={BUTTON.top}
        height={BUTTON.height}
        rx="4"
      />
      <text
        class="offer-label"
        x={toPercent(TREE_WIDTH / 2)}
        y={BUTTON.top + 28}
        text-anchor="middle"
      >
        Add a level
      </text>
    {/if}
  {/snippet}
  {#snippet overlay()}
    {#if offersLevel}
      <div>
        <button
          type="button"
          data-name="add-level"
          aria-label="Add a level"
          style:left={toPercent(BUTTON.left)}
          style:width={toPercent(BUTTON.width)}
          style:top="{BUTTON.top}px"
          style:height="{BUTTON.height}px"
          onclick={addLevel}
        ></button>
      </div>
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'SSTable'],
        ['fresh', 'new SSTable'],
      ]}
    >
      <LegendItem meaning="the entry"><path class="entry" d="M0-7 7 0 0 7-7 0z" /></LegendItem>
      <LegendItem meaning="compaction input">
        <rect class="trail" x="-8" y="-6" width="16" height="12" rx="2" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

{#snippet keyPicker()}
  <Slider
    label="Follow another key"
    min={0}
    max={config.keys - 1}
    value={config.key}
    format={String}
    onchange={followKey}
  />
{/snippet}

<style>
.entry {
  fill: var(--active);
  stroke: var(--on-active);
  stroke-width: 2;
}
.trail {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.5;
  stroke-dasharray: 2 3;
}
.paper {
  fill: var(--card);
}
.sum-rule {
  stroke: var(--ink);
  stroke-width: 2;
}
.bar {
  fill: var(--calm);
}
.line rect {
  fill: none;
}
.line .note {
  fill: var(--soft);
}
.line.new rect {
  fill: var(--active);
}
.line.new text {
  fill: var(--on-active);
}
.offer {
  fill: none;
  stroke: var(--accent);
  stroke-width: 1.5;
  stroke-dasharray: 5 4;
}
.offer.due {
  fill: var(--accent-wash);
  stroke-dasharray: none;
}
.offer-label {
  fill: var(--accent);
  font-size: 17px;
  font-weight: 700;
}
.title {
  font: 800 20px var(--display);
}
.number {
  font: 600 15px var(--mono);
}
.sum {
  font: 800 30px var(--display);
}
@container (max-width: 859px) {
  .note {
    display: none;
  }
}
@container (max-width: 559px) {
  .line text {
    font-size: 14px;
  }
  .sum {
    font-size: 24px;
  }
}
/* A slide is laid out wide enough for the notes. */
:global(.figure):has(.sum) {
  --min-slide-width: 740px;
}
@container (700px <= width < 860px) {
  :global([data-min-font]) .note {
    display: inline;
    translate: -11px;
    letter-spacing: -0.02em;
  }
}
</style>
