<script lang="ts">
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import type { deletingEngine } from '../engine/deleting/engine.ts';
import { createDeleteView, listEditOptions } from './delete-view.ts';
import Branches from './tree/Branches.svelte';
import Leaves from './tree/Leaves.svelte';
import { fitRowHeight } from './tree/layout.ts';
import { layOutRows } from './tree/rows.ts';

/** Stage with each replica’s tree under a deletion rule, and the guarantees that hold. */
const { frame, frames, controller }: StageProps<typeof deletingEngine> = $props();
const currentFrame = $derived(frames[frame.index]!);
const view = $derived(createDeleteView(currentFrame));
/** The letter that a reader has picked in one of the copies. */
let picked = $state.raw<{ readonly copy: number; readonly key: string } | null>(null);
/** Keys of the hovered or focused letters, highlighted in all trees. */
let highlightedKeys = $state.raw<readonly string[]>([]);

/** CSS pixels. */
const HEADER_HEIGHT = 24;
const TREE_HEIGHT = 190;
const maxRows = $derived(
  Math.max(
    1,
    ...frames.flatMap((of) =>
      createDeleteView(of).replicas.map(({ tree }) => layOutRows(tree).rows.length),
    ),
  ),
);
const rowHeight = $derived(fitRowHeight(TREE_HEIGHT, maxRows));
const treeBottom = $derived(HEADER_HEIGHT + rowHeight * (maxRows + 1));
const trees = $derived(
  view.replicas.map(({ tree }, copy) => ({
    copy,
    tree: layOutRows(tree),
    rule: tree.ruleVariants[0] ?? [],
    layout: {
      left: (copy * 100) / view.replicas.length,
      top: HEADER_HEIGHT,
      rowHeight,
    },
  })),
);
/** A letter that is gone cannot stay picked. */
const getPickedKey = (copy: number) =>
  picked?.copy === copy &&
  view.replicas[copy]!.tree.letters.some(({ key, deleted }) => key === picked!.key && !deleted)
    ? picked.key
    : null;
const listLost = (copy: number) =>
  view.replicas[copy]!.removedLetters.filter((letter) => letter.isLost);
const pick = (copy: number, key: string) =>
  (picked = picked?.copy === copy && picked.key === key ? null : { copy, key });
</script>

<Stage
  height={treeBottom + 52}
  slideHeight={treeBottom + 52}
  overlay={controller && presses}
  panelWidth={420}
  settings={controller && settings}
>
  {#snippet picture()}
    {#each trees as { copy, tree, layout, rule } (copy)}
      {@const { name } = view.replicas[copy]!.author}
      <text class="lane" x="{layout.left}%" y="15">{name}’s copy</text>
      <Branches name={copy} {tree} {layout} />
      {@const lostValues = listLost(copy).map(({ value }) => value)}
      <text
        class="small"
        class:lost={lostValues.length > 0}
        data-shared-id="rule {copy}"
        data-motion-phase="2"
        y={treeBottom + 14}
      >
        {#each lostValues.length > 0 ? [`lost: ${lostValues.join(' ')}`] : rule as line, i (i)}<tspan
            x="{layout.left}%"
            dy={i === 0 ? 0 : 16}
          >
            {line}
          </tspan>{/each}
      </text>
    {/each}
  {/snippet}
  {#snippet panel()}
    <ul class="promises">
      {#each view.guarantees as { label, holds } (label)}<li class:broken={!holds}>
          {holds ? '✓' : '✗'}
          {label}
        </li>{/each}
    </ul>
    <p class="status"><strong>{view.status}</strong></p>
    {#if controller}
      <div class="copies by-hand">
        {#each view.replicas as { author, undelivered }, copy (author.index)}
          <section>
            <h3>{author.name}</h3>
            {#each undelivered as { key, isDeletion, value, isDeliverable, description, action } (`${key} ${isDeletion}`)}
              <button
                type="button"
                data-name="deliver-{copy}-{key}"
                disabled={!isDeliverable}
                onclick={() => controller.act(action)}
              >
                Deliver {isDeletion ? `the deletion of ${value}` : value}<span
                  class="visually-hidden"
                >
                  . {description}
                </span>
              </button>
            {/each}
            {#each listEditOptions(currentFrame.state, copy, getPickedKey(copy)) as { action, text, description }, i (description)}
              <button
                type="button"
                data-name="offer-{copy}-{i}"
                onclick={() => controller.act(action)}
              >
                {text}<span class="visually-hidden">. {description}</span>
              </button>
            {/each}
          </section>
        {/each}
        <span class="soft">Press a letter of a tree to edit there.</span>
      </div>
    {/if}
  {/snippet}
</Stage>

{#snippet settings()}
  <div class="choices" role="group" aria-label="Deleting a letter">
    <span>Deleting a letter:</span>
    {#each view.rules as { rule, name, isSelected: current } (rule)}
      <button
        type="button"
        class="toggle"
        data-name="rule-{rule}"
        aria-pressed={current}
        onclick={() => !current && controller?.act({ type: 'rule', rule })}
      >
        {name}
      </button>
    {/each}
  </div>
{/snippet}

{#snippet presses()}
  {#each trees as { copy, tree, layout } (copy)}
    <Leaves
      name={copy}
      label="{view.replicas[copy]!.author.name}’s letters"
      {tree}
      {layout}
      highlightedKeys={[...highlightedKeys, getPickedKey(copy) ?? '']}
      onhighlight={(keys) => (highlightedKeys = keys)}
      onpick={(key) => pick(copy, key)}
    />
  {/each}
{/snippet}

<style>
.lost,
.broken {
  font-weight: 700;
  fill: var(--danger-ink);
  color: var(--danger-ink);
}
.promises {
  margin: 0;
  padding: 0;
  list-style: none;
}
.choices,
section {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px;
}
.copies {
  display: grid;
  gap: 4px;
}
h3 {
  width: 28px;
  margin: 0;
}
section button {
  padding: 0 6px;
  font-size: 13px;
}
@container (width < 380px) {
  .status {
    min-height: 2lh;
  }
}
.soft {
  color: var(--soft);
}
</style>
