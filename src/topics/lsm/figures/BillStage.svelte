<script lang="ts">
import Block from '../../../drawing/Block.svelte';
import { toPercent } from '../../../drawing/percent.ts';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import type { Table } from '../engine/sim/types.ts';
import {
  findKeyWrites,
  splitWriteAmplification,
  type TableWrite,
  type WriteCostState,
} from '../engine/write-costs/engine.ts';

const { frame, scenario, controller }: StageProps = $props();
const costs = $derived(frame.state as WriteCostState);
const { store, tableWrites } = $derived(costs);
const sums = $derived(splitWriteAmplification(store.counters));
let customKey = $state<number | null>(null);
const key = $derived(customKey ?? costs.key);
const writes = $derived(findKeyWrites(costs, key));
/** Selected item of the receipt: 0 for flushes, else the output level. */
const item = $derived(controller?.selection.item ?? null);
const last = $derived(tableWrites.at(-1));

/** Top and height of each level in pixels: large at first, then small to make room for the rows. */
const LARGE_LANES = [
  [46, 12],
  [78, 34],
  [130, 56],
] as const;
const SMALL_LANES = [
  [0, 13],
  [26, 18],
  [56, 26],
] as const;
const tree = $derived(last ? SMALL_LANES : LARGE_LANES);
const WRITE_ROWS = { top: 100, step: 15 };
/** The receipt stands beside the map, whose width is 1; a line's bytes end before it. */
const RIGHT_MARGIN = 0.34;
const RECEIPT = { from: 1.17, to: 1 / (1 - RIGHT_MARGIN) };
const BYTES_COLUMN_X = 1.11;
const ITEM_LABELS = ['flush', 'into level 1', 'into level 2', 'into level 3'];

const toX = (at: number) => toPercent(at / store.config.keys);
const range = (tables: readonly Table[]) => ({
  from: Math.min(...tables.map(({ smallest }) => smallest.user)),
  to: Math.max(...tables.map(({ largest }) => largest.user)) + 1,
});
/** Returns the receipt item that a table write counts towards: 0 for flushes. */
const getItemIndex = ({ upperInputs, outputLevel }: TableWrite) =>
  upperInputs.length > 0 ? outputLevel : 0;
const highlightedItem = $derived(item ?? (last && getItemIndex(last)));
const isHighlighted = (line: TableWrite) =>
  item === null ? line === last : getItemIndex(line) === item;
/** Whether a table holds the tracked key's newest version. */
const holdsTrackedVersion = ({ entries }: Table) =>
  writes.length > 0 &&
  tableWrites[writes.at(-1)!]!.outputs.some(
    (table) =>
      table.entries.some((e) => e.key === key) &&
      entries.some((e) => e.key === key && table.entries.some(({ seq }) => seq === e.seq)),
  );
</script>

{#snippet diamond(y: number)}
  <svg x={toX(key + 0.5)} {y} overflow="visible"><path class="mark" d="M0-7 7 0 0 7-7 0z" /></svg>
{/snippet}

{#snippet receipt({ from, to }: typeof RECEIPT, top: number, step: number, where: string)}
  <g class={where}>
    <rect class="paper" x={toPercent(from)} width={toPercent(to - from)} y={top} height={last ? step * (sums.length + 2) + 10 : step * 4} />
    <text class="title" x={toPercent(from)} dx="14" y={top + step - 6}>The bill</text>
    {#if tableWrites.length === 0}
      <text x={toPercent(from)} dx="14" y={top + 2 * step - 4}>you write</text>
      <text class="number" x={toPercent(to)} dx="-14" y={top + 2 * step - 4} text-anchor="end">1 KB</text>
      <text class="total" x={toPercent(from)} dx="14" y={top + 3.6 * step}>the disk writes</text>
      <text class="sum" x={toPercent(to)} dx="-14" y={top + 3.6 * step + 4} text-anchor="end">?</text>
    {:else}
      {#each sums as sum, i (i)}
        {@const y = top + (i + 1) * step}
        {#if highlightedItem === i}<rect class="lit" x={toPercent(from)} width={toPercent(to - from)} {y} height={step} />{/if}
        <text class:on={highlightedItem === i} x={toPercent(from)} dx="14" y={y + step / 2 + 5}>{ITEM_LABELS[i]}</text>
        <text class="number" class:on={highlightedItem === i} x={toPercent(to)} dx="-14" y={y + step / 2 + 5} text-anchor="end">{sum.toFixed(1)}</text>
      {/each}
      <text class="total" x={toPercent(from)} dx="14" y={top + (sums.length + 1.7) * step}>written</text>
      <text class="sum" x={toPercent(to)} dx="-14" y={top + (sums.length + 1.7) * step + 3} text-anchor="end">{sums.reduce((a, b) => a + b, 0).toFixed(1)} KB</text>
    {/if}
  </g>
{/snippet}

<Stage label={scenario.engine.caption(costs, frame.events)} height={WRITE_ROWS.top + (scenario.maxFrames - 1) * WRITE_ROWS.step + 8} hasLaneNames rightMargin={RIGHT_MARGIN}>
  {#snippet picture()}
    {#if !last}
      <Block name="yours" x={toX(key - 8)} width={toX(16)} y={2} height={18} tone="active" />
      <text class="yours" x={toX(key + 8)} dx="8" y="17">your kilobyte<tspan class="wide">, key {key}</tspan></text>
    {/if}
    {#each tree as [y, height], level (level)}
      {@const row = height / 3}
      <text class="lane" data-shared-id="level-{level}" x="-12" y={y + height / 2 + 5} text-anchor="end">level {level}</text>
      {#each store.version.levels[level]! as table, i (table.number)}
        {@const { from, to } = range([table])}
        <Block name="file-{table.number}" x={toX(from)} width={toX(Math.max(1, to - from - 1.5))} y={level === 0 ? y + i * row : y} height={level === 0 ? row - 1 : height} tone={last?.outputs.includes(table) ? 'fresh' : 'calm'} />
      {/each}
      {#each store.version.levels[level]! as table, i (table.number)}
        {#if holdsTrackedVersion(table)}{@render diamond(level === 0 ? y + i * row + 2 : y + height / 2)}{/if}
      {/each}
    {/each}
    <g class="print">
      {#each tableWrites as line, i (i)}
        {@const y = WRITE_ROWS.top + i * WRITE_ROWS.step}
        {@const all = range(line.outputs)}
        {#if isHighlighted(line)}<line class="wash" x1="-112" x2={toPercent(BYTES_COLUMN_X)} y1={y + 7} y2={y + 7} />{/if}
        <text class="small" x="-12" y={y + 11} text-anchor="end">{ITEM_LABELS[getItemIndex(line)]}</text>
        <rect class={isHighlighted(line) ? 'active' : 'calm'} x={toX(all.from)} width={toX(all.to - all.from)} y={y + 3} height="9" rx="2" />
        {#if line.upperInputs.length > 0 && line.outputLevel > 1}
          {@const came = range(line.upperInputs)}
          <rect class="came" x={toX(came.from)} width={toX(came.to - came.from)} y={y + 6} height="3" />
        {/if}
        {#if writes.includes(i)}{@render diamond(y + 7)}{/if}
        <text class="small bytes" x={toPercent(BYTES_COLUMN_X)} dx="-6" y={y + 11} text-anchor="end">{Math.round(line.writtenBytes / 1024)}<tspan class="unit">{' KB'}</tspan></text>
      {/each}
    </g>
    {@render receipt(RECEIPT, 4, 36, 'wide')}
    {@render receipt({ from: 0, to: 1 }, last ? WRITE_ROWS.top : 200, last ? 34 : 27, 'narrow')}
  {/snippet}
  {#snippet overlay()}
    {#if controller && tableWrites.length > 0}
      <div class="items">
        {#each sums as _, i (i)}
          <button type="button" data-name="item-{i}" aria-pressed={item === i} aria-label="Show what was written {i === 0 ? 'by flushes' : `into level ${i}`}" style:top="{4 + (i + 1) * 36}px" style:left={toPercent(RECEIPT.from)} style:width={toPercent(RECEIPT.to - RECEIPT.from)} style:height="36px" onclick={() => controller.select('item', item === i ? null : i)}></button>
        {/each}
      </div>
    {/if}
  {/snippet}
  {#snippet panel()}
    <div class="own">
      <label>
        Follow another key
        <input type="range" min="0" max={store.config.keys - 1} value={key} oninput={(event) => (customKey = Number(event.currentTarget.value))} />
      </label>
      <p>
        <svg width="16" height="16" aria-hidden="true"><path class="mark" d="M8 1 15 8 8 15 1 8z" /></svg>
        {#if writes.length > 0}Key {key}: written {writes.length === 1 ? 'once' : `${writes.length} times`} so far{:else}Nobody has written key {key} here{/if}
      </p>
    </div>
  {/snippet}
</Stage>

<style>
  .mark {
    fill: var(--ink);
    stroke: var(--card);
    stroke-width: 1.5;
  }
  .wash {
    stroke: var(--active-wash);
    stroke-width: 15;
  }
  .calm {
    fill: var(--calm);
  }
  .active {
    fill: var(--active);
    stroke: var(--active-line);
  }
  .came {
    fill: var(--ink);
  }
  .bytes {
    font-family: var(--mono);
    font-weight: 600;
  }
  .paper {
    fill: var(--card);
  }
  rect.lit {
    fill: var(--active);
  }
  .on {
    fill: var(--on-active);
  }
  .yours {
    font-weight: 700;
  }
  .title {
    font: 800 20px var(--display);
  }
  .number {
    font: 600 16px var(--mono);
  }
  .total {
    font-weight: 700;
  }
  .sum {
    font: 800 28px var(--display);
  }
  .narrow {
    display: none;
  }
  .own {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 28px;
    align-items: center;
  }
  .own input {
    width: min(320px, 40vw);
  }
  .own label,
  .own p {
    display: flex;
    gap: 10px;
    align-items: center;
    margin: 0;
  }
  @container (max-width: 799px) {
    .wide .sum {
      font-size: 16px;
    }
    .unit {
      display: none;
    }
  }
  @container (max-width: 559px) {
    .print,
    .wide,
    .items {
      display: none;
    }
    .narrow {
      display: inline;
    }
  }
</style>
