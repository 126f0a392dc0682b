<script lang="ts">
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import type { sessionEngine } from '../engine/session/engine.ts';
import { listOrderRows } from './strips-view.ts';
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
const authors = $derived(orders.find(({ isCurrent }) => isCurrent)!.authors);
</script>

<Stage {height} slideHeight={height} hasLaneNames>
  {#snippet picture()}
    <TextLines run={props.frames} index={props.frame.index} />
  {/snippet}
  {#snippet panel()}
    <p>
      An arc joins two letters that were typed side by side and are now apart. It is dashed if the
      tear was forced, and red if it was needless.
    </p>
    <h3>What if the ids were others?</h3>
    <div class="scroll">
      <table>
        <thead>
          <tr>
            <th scope="col">ids, lowest first</th>{#each algorithms as { title } (title)}<th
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
                    data-name="order-{order.join('')}"
                    aria-label="Give the ids in the order {names
                      .map(({ name }) => name)
                      .join(', ')}"
                    onclick={() => controller.act({ type: 'order', order })}
                  >
                    {names.map(({ name }) => name).join(' < ')}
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
    <p class="soft">
      {authors.length} authors typed this, each without seeing what the others did at the same time.
    </p>
  {/snippet}
</Stage>

<style>
.scroll {
  overflow-x: auto;
}
td {
  font: 650 15px var(--mono);
  white-space: pre;
}
.current {
  background: var(--accent-wash);
}
.soft {
  color: var(--soft);
}
</style>
