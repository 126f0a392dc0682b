<script lang="ts">
import LegendItem from '#drawing/LegendItem.svelte';
import { getStage } from '#player/stage-context.ts';
import { findBrokenPairs } from '../engine/broken-pairs.ts';
import type { sessionEngine } from '../engine/session/engine.ts';
import { findSeparatingAlgorithm, listOrderRows } from './session/id-orders.ts';
import { chooseAlgorithms, createScene } from './session/scene.ts';
import TreeLegend from './tree/TreeLegend.svelte';
import TreePicture from './tree/TreePicture.svelte';

/** Two trees with the pairs that each separates, and all texts under other orders of replica IDs. */
const stage = getStage<typeof sessionEngine>();
const { controller } = $derived(stage);
const current = $derived(stage.frame.state);
const { authors } = $derived(current.config);
const second = $derived(findSeparatingAlgorithm(stage.frames));
const scene = $derived(createScene(stage, chooseAlgorithms(current, second)));
const sources = $derived(
  scene.picture.sources.map((source) => ({
    ...source,
    hidesOrigins: true,
    pairs: findBrokenPairs(source.doc),
  })),
);
const orders = $derived(listOrderRows(current));
/** Characters in a row of the table at the end of the run, which decide how much room it gets. */
const rowLength = $derived(current.networks.length * scene.picture.finalDocs[0]!.length);
const isTableWide = $derived(rowLength > 35);
const BRACKET = 'M-8 -4V4H8V-4';
</script>

<TreePicture
  {...scene.picture}
  {sources}
  heights={[332, 284]}
  minColumns={3}
  {panel}
  panelWidth={420}
  panelPlace={isTableWide ? 'below' : 'beside'}
/>
<div class="key">
  <TreeLegend {authors} marks={['current', 'compared']}>
    <LegendItem meaning="neighbours separated"><path class="bracket" d={BRACKET} /></LegendItem>
    <LegendItem meaning="unavoidably separated">
      <path class="bracket forced" d={BRACKET} />
    </LegendItem>
  </TreeLegend>
</div>

{#snippet panel()}
  <h3>The text for each order of replica IDs</h3>
  <div class="scroll">
    <table class:wide={isTableWide}>
      <thead>
        <tr>
          <th scope="col">Replica IDs</th>
          {#each current.networks as { algorithm } (algorithm.id)}
            <th scope="col">{algorithm.title}</th>
          {/each}
        </tr>
      </thead>
      <tbody>
        {#each orders as { order, isCurrent, results } (order.join())}
          {@const name = order.map((author) => authors[author]!.slice(0, 1)).join(' < ')}
          <tr class:current={isCurrent} data-current={isCurrent || undefined}>
            <th scope="row">
              {#if controller && !isCurrent}
                <button
                  type="button"
                  class="has-content"
                  data-name="order-{order.join('')}"
                  onclick={() => controller.act({ type: 'order', order })}
                >
                  <span>{name}</span>
                </button>
              {:else}{name}{/if}
            </th>
            {#each results as { text, separates }, i (i)}
              <td>
                {#if separates}<mark>{text}</mark>{:else}{text}{/if}
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
  <p><mark>Underlined</mark> texts separate neighbours that could have stayed together.</p>
{/snippet}

<style>
.key {
  margin-top: 6px;
}
.scroll {
  overflow-x: auto;
}
thead th {
  vertical-align: bottom;
}
tbody tr > * {
  height: var(--row, 40px);
  padding-block: 0;
}
tbody th {
  padding-left: 4px;
  color: var(--ink);
  white-space: nowrap;
}
td {
  font: 650 15px var(--mono);
}
.wide tbody tr > * {
  height: 28px;
  white-space: nowrap;
}
mark {
  background: none;
  color: var(--danger-ink);
  text-decoration: underline 2px;
  text-underline-offset: 3px;
}
button {
  min-height: var(--row, 28px);
  padding: 0;
  border: 0;
  color: var(--accent);
  font: inherit;
  text-decoration: underline;
}
.current {
  background: var(--accent-wash);
}
.bracket {
  fill: none;
  stroke: var(--danger);
  stroke-width: 2.5;
}
.forced {
  stroke: var(--edge);
  stroke-width: 1.5;
  stroke-dasharray: 4 3;
}
/* Under the picture, the table is lower than beside it. */
@container (width >= 660px) {
  @media (pointer: fine) {
    table:not(.wide) {
      --row: 24px;
    }
  }
}
@media (pointer: coarse) {
  table tbody tr > *,
  .wide tbody tr > *,
  button {
    height: 44px;
  }
}
@container (width < 380px) {
  thead th {
    padding-right: 4px;
    font-size: 12px;
  }
  td {
    font-size: 14px;
  }
}
</style>
