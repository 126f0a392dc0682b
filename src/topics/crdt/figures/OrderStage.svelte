<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import type { sessionEngine } from '../engine/session/engine.ts';
import { createStripView, listOrderRows } from './strips-view.ts';
import TextLines, { getHeight } from './TextLines.svelte';

/**
 * Stage with each algorithm’s text and its broken pairs, and the texts under other orders of IDs.
 */
const props: StageProps<typeof sessionEngine> = $props();
const { controller } = $derived(props);
const session = $derived(props.frames[props.frame.index]!.state);
const algorithms = $derived(session.networks.map(({ algorithm }) => algorithm));
const height = $derived(getHeight(algorithms.length));
const orders = $derived(listOrderRows(session));
/** Letters in a row of the table at the end of the run, which decide how much room it gets. */
const rowLength = $derived(
  algorithms.length * createStripView(props.frames.at(-1)!.state, 0).letters.length,
);
const isTableWide = $derived(rowLength > 50);
const ARC = 'M-8 5C-8 -6 8 -6 8 5';
</script>

<Stage
  {height}
  slideHeight={height}
  hasLaneNames
  panelWidth={rowLength > 35 ? 600 : 500}
  panelPlace={isTableWide ? 'below' : 'beside'}
>
  {#snippet picture()}
    <TextLines run={props.frames} index={props.frame.index} />
  {/snippet}
  {#snippet panel()}
    <h3>The text with each order of ids</h3>
    <div class="scroll">
      <table class:wide={isTableWide}>
        <thead>
          <tr>
            <th scope="col">Lowest id first</th>{#each algorithms as { title } (title)}<th
                scope="col"
              >
                {title}
              </th>{/each}
          </tr>
        </thead>
        <tbody>
          {#each orders as { order, authors: names, isCurrent, texts } (order.join())}
            <tr class:current={isCurrent}>
              <th scope="row">
                {#if controller && !isCurrent}
                  <button
                    type="button"
                    class="has-content"
                    data-name="order-{order.join('')}"
                    aria-label="Give the ids in the order {names
                      .map(({ name }) => name)
                      .join(', ')}"
                    onclick={() => controller.act({ type: 'order', order })}
                  >
                    <span>{names.map(({ name }) => name).join(' < ')}</span>
                  </button>
                {:else}{names.map(({ name }) => name).join(' < ')}{/if}
              </th>
              {#each texts as letters, i (i)}<td>
                  {letters.map(({ value }) => value).join('')}
                </td>{/each}
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend>
      <li>Typed side by side, now apart:</li>
      <LegendItem meaning="needless tear"><path class="arc" d={ARC} /></LegendItem>
      <LegendItem meaning="forced tear"><path class="arc unavoidable" d={ARC} /></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.scroll {
  overflow-x: auto;
}
tbody tr > * {
  height: 32px;
  padding-block: 0;
}
tbody th {
  width: 164px;
  min-width: 98px;
  padding-left: 4px;
  color: var(--ink);
}
td {
  font: 650 14px var(--mono);
}
.wide tbody {
  white-space: nowrap;
}
button {
  min-height: 28px;
  padding: 0;
  border: 0;
  color: var(--accent);
  font: inherit;
  text-align: left;
  text-decoration: underline;
}
.current {
  background: var(--accent-wash);
}
.arc {
  fill: none;
  stroke: var(--danger);
  stroke-width: 2.5;
}
.unavoidable {
  stroke: var(--edge);
  stroke-width: 1.5;
  stroke-dasharray: 4 3;
}
@media (pointer: coarse) {
  button {
    min-height: 44px;
  }
}
@container (width < 440px) {
  thead th {
    height: 40px;
    vertical-align: bottom;
    padding-right: 4px;
    font-size: 12px;
  }
  tbody tr > * {
    height: 46px;
  }
  tbody th {
    width: 98px;
  }
}
</style>
