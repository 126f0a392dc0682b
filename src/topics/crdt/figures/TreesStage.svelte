<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Letter from '#drawing/Letter.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import { getText } from '../engine/algorithm.ts';
import type { sessionEngine } from '../engine/session/engine.ts';
import { getReplica } from '../engine/session/references.ts';
import { listStepLines } from './merge-view.ts';
import Branches from './tree/Branches.svelte';
import Leaves from './tree/Leaves.svelte';
import { fitRowHeight } from './tree/layout.ts';
import { layOutRows } from './tree/rows.ts';
import { createPanelView } from './trees-view.ts';
import EditorPair from './writing/EditorPair.svelte';

/**
 * Stage with the trees of two algorithms for the same keystrokes, each in text order from the top.
 */
const props: StageProps<typeof sessionEngine> = $props();
const { controller } = $derived(props);
const current = $derived(props.frames[props.frame.index]!.state);
const algorithms = $derived(current.networks.map(({ algorithm }) => algorithm));
/** Index of the algorithm whose tree is next to the first one's. */
let rightAlgorithm = $state(1);
const sides = $derived(
  algorithms.length === 1 ? [0] : [0, Math.min(rightAlgorithm, algorithms.length - 1)],
);
/** Keys of the hovered or focused letters, highlighted in both trees. */
let highlightedKeys = $state.raw<readonly string[]>([]);

/** CSS pixels. */
const HEADER_HEIGHT = 42;
const TREE_HEIGHT = 264;
/** The most rows that any frame has, so that stepping moves only what moved. */
const maxRows = $derived(
  Math.max(
    4,
    ...props.frames.flatMap(({ state }) =>
      sides.map((algorithm) => layOutRows(createPanelView(state, algorithm, null)).rows.length),
    ),
  ),
);
const rowHeight = $derived(fitRowHeight(TREE_HEIGHT, maxRows));
const treeBottom = $derived(HEADER_HEIGHT + rowHeight * (maxRows + 1));
const trees = $derived(
  sides.map((algorithm, side) => {
    const view = createPanelView(current, algorithm, null);
    const layout = { left: side * 52, top: HEADER_HEIGHT, rowHeight };
    return { algorithm, view, tree: layOutRows(view), layout };
  }),
);
/** Whether the run's final text needs several lines in the panel. */
const isLong = $derived(getReplica(props.frames.at(-1)!.state, 0, 0).doc.length > 16);
/** Steps of the current merge; only at the `steps` detail. */
const mergeSteps = $derived(current.config.detail === 'steps' ? listStepLines(current) : []);
</script>

<Stage
  height={treeBottom + 18}
  slideHeight={treeBottom + 18}
  overlay={controller && presses}
  panelWidth={isLong ? 400 : 350}
>
  {#snippet picture()}
    {#each trees as { algorithm, view, tree, layout } (algorithm)}
      <text class="title" x="{layout.left}%" y="16">{view.captions.title}</text>
      <text class="small description" x="{layout.left}%" y="36">
        {view.ruleVariants[0]?.join(' ') || view.captions.rule[0]}
      </text>
      <Branches name={algorithm} {tree} {layout} />
      {#if view.interleaving}
        <text class="label" x="{layout.left}%" y={treeBottom + 14}>
          <tspan class="count">{view.interleaving.switches}</tspan>
          {view.interleaving.switches === 1 ? 'change' : 'changes'} of author
        </text>
      {/if}
    {/each}
  {/snippet}
  {#snippet panel()}
    {#if current.config.detail === 'steps'}
      <ol class="steps">
        {#each mergeSteps as { heading, description, status }, i (i)}
          <li class={status.replace(' ', '-')}>
            <b>{heading}</b>{#if status !== 'to come'}. {description}{/if}
          </li>
        {:else}
          <li class="to-come">Step on: the rules appear here as each letter is merged.</li>
        {/each}
      </ol>
    {/if}
    {#if controller && current.config.authors.length === 2}
      <div class="desk" class:long={isLong}>
        <EditorPair state={current} algorithm={0} {controller} />
      </div>
    {/if}
    <h3>{current.config.authors[current.focusedAuthor]}’s copy, which the trees show</h3>
    <table>
      <tbody>
        {#each algorithms as { title }, i (i)}
          <tr>
            <th scope="row">{title}</th>
            <td>{getText(getReplica(current, i, current.focusedAuthor).doc)}</td>
            <td class="show">
              {#if controller && !sides.includes(i)}
                <button
                  type="button"
                  data-name="show-{i}"
                  aria-label="Show its tree: {title}"
                  onclick={() => (rightAlgorithm = i)}
                >
                  Show its tree
                </button>
              {/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/snippet}
  {#snippet legend()}
    <Legend>
      <LegendItem meaning="start: read down from here"><circle class="start" r="5" /></LegendItem>
      <LegendItem meaning="this step">
        <Letter text="" author={0} height={15} state="active" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

{#snippet presses()}
  {#each trees as { algorithm, view, tree, layout } (algorithm)}
    <Leaves
      name={algorithm}
      label={view.captions.title}
      {tree}
      {layout}
      {highlightedKeys}
      onhighlight={(keys) => (highlightedKeys = keys)}
    />
  {/each}
{/snippet}

<style>
.title {
  font: 800 18px var(--display);
  letter-spacing: -0.02em;
}
.count {
  font-weight: 700;
}
.start {
  fill: var(--edge);
}
.desk {
  height: 114px;
  margin-bottom: 6px;
}
.long {
  height: 162px;
}
.steps {
  min-height: 150px;
  margin: 0 0 10px;
  padding-left: 22px;
}
.now {
  background: var(--active-wash);
}
.to-come {
  color: var(--soft);
}
td {
  height: 29px;
  padding-block: 0;
  font: 650 14px var(--mono);
  overflow-wrap: anywhere;
}
th {
  width: 84px;
}
.show {
  width: 96px;
  padding: 0;
  font: inherit;
  text-align: right;
}
button {
  padding: 0;
  border: 0;
  color: var(--accent);
  text-decoration: underline;
}
@media (pointer: fine) {
  button {
    min-height: 26px;
  }
}
@container (max-width: 599px) {
  .description {
    display: none;
  }
  .title {
    font-size: 16px;
  }
}
</style>
