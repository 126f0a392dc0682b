<script lang="ts">
import Block from '../../../drawing/Block.svelte';
import { toPercent } from '../../../drawing/percent.ts';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import { type BillLine, type BillState, sumsOf, writesOf } from '../engine/bill/engine.ts';
import type { Table } from '../engine/sim/types.ts';

const { frame, scenario, controller }: StageProps = $props();
const now = $derived(frame.state as BillState);
const { store, lines } = $derived(now);
const sums = $derived(sumsOf(store.counters));
let other = $state<number | null>(null);
const key = $derived(other ?? now.key);
const writes = $derived(writesOf(now, key));
/** The item that is picked out: -1 for flushes, else the level that was written to. */
const item = $derived(controller?.selection.item ?? null);
const last = $derived(lines.at(-1));

/** Where the levels are, as pixels down and high: at first large, then with room for the bill's lines. */
const LARGE = [
  [46, 12],
  [78, 34],
  [130, 56],
] as const;
const SMALL = [
  [0, 13],
  [26, 18],
  [56, 26],
] as const;
const tree = $derived(last ? SMALL : LARGE);
const PRINT = { top: 100, step: 15 };
/** The receipt stands beside the map, whose width is 1; a line's bytes end before it. */
const ASIDE = 0.34;
const RECEIPT = { from: 1.17, to: 1 / (1 - ASIDE) };
const BYTES = 1.11;
const NAMES = ['flush', 'into level 1', 'into level 2', 'into level 3'];

const across = (at: number) => toPercent(at / store.config.keys);
const range = (tables: readonly Table[]) => ({
  from: Math.min(...tables.map(({ smallest }) => smallest.user)),
  to: Math.max(...tables.map(({ largest }) => largest.user)) + 1,
});
/** Which item of the receipt a line is in: 0 for flushes. */
const itemOf = ({ above, into }: BillLine) => (above.length > 0 ? into : 0);
const lit = $derived(item ?? (last && itemOf(last)));
const isLit = (line: BillLine) => (item === null ? line === last : itemOf(line) === item);
/** Its newest version, if it lies in this file. */
const holds = ({ entries }: Table) =>
  writes.length > 0 &&
  lines[writes.at(-1)!]!.outputs.some(
    (table) =>
      table.entries.some((e) => e.key === key) &&
      entries.some((e) => e.key === key && table.entries.some(({ seq }) => seq === e.seq)),
  );
</script>

{#snippet diamond(y: number)}
  <svg x={across(key + 0.5)} {y} overflow="visible"><path class="mark" d="M0-7 7 0 0 7-7 0z" /></svg>
{/snippet}

{#snippet receipt({ from, to }: typeof RECEIPT, top: number, step: number, where: string)}
  <g class={where}>
    <rect class="paper" x={toPercent(from)} width={toPercent(to - from)} y={top} height={last ? step * (sums.length + 2) + 10 : step * 4} />
    <text class="title" x={toPercent(from)} dx="14" y={top + step - 6}>The bill</text>
    {#if lines.length === 0}
      <text x={toPercent(from)} dx="14" y={top + 2 * step - 4}>you write</text>
      <text class="number" x={toPercent(to)} dx="-14" y={top + 2 * step - 4} text-anchor="end">1 KB</text>
      <text class="total" x={toPercent(from)} dx="14" y={top + 3.6 * step}>the disk writes</text>
      <text class="sum" x={toPercent(to)} dx="-14" y={top + 3.6 * step + 4} text-anchor="end">?</text>
    {:else}
      {#each sums as sum, i (i)}
        {@const y = top + (i + 1) * step}
        {#if lit === i}<rect class="lit" x={toPercent(from)} width={toPercent(to - from)} {y} height={step} />{/if}
        <text class:on={lit === i} x={toPercent(from)} dx="14" y={y + step / 2 + 5}>{NAMES[i]}</text>
        <text class="number" class:on={lit === i} x={toPercent(to)} dx="-14" y={y + step / 2 + 5} text-anchor="end">{sum.toFixed(1)}</text>
      {/each}
      <text class="total" x={toPercent(from)} dx="14" y={top + (sums.length + 1.7) * step}>written</text>
      <text class="sum" x={toPercent(to)} dx="-14" y={top + (sums.length + 1.7) * step + 3} text-anchor="end">{sums.reduce((a, b) => a + b, 0).toFixed(1)} KB</text>
    {/if}
  </g>
{/snippet}

<Stage label={scenario.engine.caption(now, frame.events)} height={PRINT.top + (scenario.maxFrames - 1) * PRINT.step + 8} hasLaneNames rightMargin={ASIDE}>
  {#snippet picture()}
    {#if !last}
      <Block name="yours" x={across(key - 8)} width={across(16)} y={2} height={18} tone="active" />
      <text class="yours" x={across(key + 8)} dx="8" y="17">your kilobyte<tspan class="wide">, key {key}</tspan></text>
    {/if}
    {#each tree as [y, height], level (level)}
      {@const row = height / 3}
      <text class="lane" data-shared-id="level-{level}" x="-12" y={y + height / 2 + 5} text-anchor="end">level {level}</text>
      {#each store.version.levels[level]! as table, i (table.number)}
        {@const { from, to } = range([table])}
        <Block name="file-{table.number}" x={across(from)} width={across(Math.max(1, to - from - 1.5))} y={level === 0 ? y + i * row : y} height={level === 0 ? row - 1 : height} tone={last?.outputs.includes(table) ? 'fresh' : 'calm'} />
      {/each}
      {#each store.version.levels[level]! as table, i (table.number)}
        {#if holds(table)}{@render diamond(level === 0 ? y + i * row + 2 : y + height / 2)}{/if}
      {/each}
    {/each}
    <g class="print">
      {#each lines as line, i (i)}
        {@const y = PRINT.top + i * PRINT.step}
        {@const all = range(line.outputs)}
        {#if isLit(line)}<line class="wash" x1="-112" x2={toPercent(BYTES)} y1={y + 7} y2={y + 7} />{/if}
        <text class="small" x="-12" y={y + 11} text-anchor="end">{NAMES[itemOf(line)]}</text>
        <rect class={isLit(line) ? 'active' : 'calm'} x={across(all.from)} width={across(all.to - all.from)} y={y + 3} height="9" rx="2" />
        {#if line.above.length > 0 && line.into > 1}
          {@const came = range(line.above)}
          <rect class="came" x={across(came.from)} width={across(came.to - came.from)} y={y + 6} height="3" />
        {/if}
        {#if writes.includes(i)}{@render diamond(y + 7)}{/if}
        <text class="small bytes" x={toPercent(BYTES)} dx="-6" y={y + 11} text-anchor="end">{Math.round(line.written / 1024)}<tspan class="unit">{' KB'}</tspan></text>
      {/each}
    </g>
    {@render receipt(RECEIPT, 4, 36, 'wide')}
    {@render receipt({ from: 0, to: 1 }, last ? PRINT.top : 200, last ? 34 : 27, 'narrow')}
  {/snippet}
  {#snippet overlay()}
    {#if controller && lines.length > 0}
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
        <input type="range" min="0" max={store.config.keys - 1} value={key} oninput={(event) => (other = Number(event.currentTarget.value))} />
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
