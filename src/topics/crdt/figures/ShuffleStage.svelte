<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import Letter from '#drawing/Letter.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { shuffleEngine } from '../engine/shuffle/engine.ts';
import { isTyped } from '../engine/shuffle/typing.ts';
import { listMergedTrees, listOfflineTrees } from './shuffle-view.ts';
import type { PanelBox } from './tree/panel-view.ts';
import TreeLegend from './tree/TreeLegend.svelte';
import TreePanel from './tree/TreePanel.svelte';

/** Stage with each author's keys and causal tree; after the merge, the causal tree beside Fugue. */
const stage = getStage<typeof shuffleEngine>();
const { frame, controller } = $derived(stage);
const current = $derived(frame.state);
const canMerge = $derived(shuffleEngine.refusalReason(current, { type: 'merge' }) === null);

/** CSS pixels. */
const HEIGHT = 272;
const KEY_SIZE = 46;
const KEY_PITCH = 54;
const KEY_Y = 24;
const OFFLINE_TREE = { top: 56, height: 166 } as const;
/** Centres of the two columns, in percent of the width. */
const CENTRES = [25, 75] as const;

const keys = $derived(
  current.config.words.flatMap((word, author) =>
    [...word].map((value, letter) => ({
      action: { type: 'key', author, letter } as const,
      value,
      offset: (letter - (word.length - 1) / 2) * KEY_PITCH,
      isDown: isTyped(current.keys[author]!, letter),
    })),
  ),
);
const sources = $derived(current.isMerged ? listMergedTrees(current) : listOfflineTrees(current));

/** Places a tree. The two are side by side, except that a narrow figure stacks the merged ones. */
function getPlace(index: number, isNarrow: boolean): { x: string; width: string; box: PanelBox } {
  const { isMerged, config } = current;
  const { length } = sources[index]!.doc;
  const isStacked = isNarrow && isMerged;
  const extent = isStacked
    ? { top: index * (HEIGHT / 2 + 2), height: HEIGHT / 2 - 2 }
    : isMerged
      ? { top: 0, height: HEIGHT }
      : OFFLINE_TREE;
  const columns = Math.max(length, config.words[index]!.length);
  return {
    x: isStacked ? '0' : `${index * 50.5}%`,
    width: isStacked ? '100%' : '49.5%',
    box: {
      ...extent,
      span: { first: 0, end: length },
      columns,
      isNarrow,
      hasTagRow: false,
    },
  };
}
</script>

<Stage height={HEIGHT} overlay={controller && !current.isMerged ? presses : undefined}>
  {#snippet picture()}
    {#each ['wide', 'narrow'] as layout (layout)}
      <g class={layout}>
        {#each sources as source, i (i)}
          {const { x, width, box } = $derived(getPlace(i, layout === 'narrow'))}
          <svg {x} {width} overflow="visible">
            <TreePanel name="{layout} {source.algorithm.id} {i}" {source} {box} />
          </svg>
        {/each}
      </g>
    {/each}
    {#if !current.isMerged}
      {#each keys as { action: { author, letter }, value, offset, isDown } (`${author} ${letter}`)}
        <svg x="{CENTRES[author]}%" y={KEY_Y} overflow="visible">
          <g transform="translate({offset})">
            {#if isDown}
              <Letter text={value} {author} height={KEY_SIZE - 4} />
            {:else}
              <rect
                class="key-side"
                x={-KEY_SIZE / 2}
                y={-KEY_SIZE / 2 + 4}
                width={KEY_SIZE}
                height={KEY_SIZE}
                rx="6"
              />
              <rect
                class="key-top"
                x={-KEY_SIZE / 2}
                y={-KEY_SIZE / 2}
                width={KEY_SIZE}
                height={KEY_SIZE}
                rx="6"
              />
              <text class="key centred" y="9">{value}</text>
            {/if}
          </g>
        </svg>
      {/each}
    {/if}
  {/snippet}
  {#snippet legend()}<TreeLegend marks={['tombstone']} />{/snippet}
</Stage>

{#snippet presses()}
  <div>
    {#each keys as { action, offset } (`${action.author} ${action.letter}`)}
      <button
        type="button"
        data-name="key-{action.author}-{action.letter}"
        aria-label={shuffleEngine.describe(current, action)}
        style="left: calc({CENTRES[action.author]}% + {offset - KEY_PITCH / 2}px); top: {KEY_Y -
          KEY_PITCH / 2}px; width: {KEY_PITCH}px; height: {KEY_PITCH + 2}px"
        onclick={() => controller?.act(action)}
      ></button>
    {/each}
  </div>
  <p class="merge">
    <Button isMain={canMerge} data-name="merge" onclick={() => controller?.act({ type: 'merge' })}>
      Merge the replicas
    </Button>
  </p>
{/snippet}

<style>
.centred {
  text-anchor: middle;
}
.key-side {
  fill: var(--accent);
}
.key-top {
  fill: var(--card);
  stroke: var(--accent);
  stroke-width: 1.5;
}
.key {
  font: 700 28px var(--mono);
  fill: var(--accent);
}
.merge {
  position: absolute;
  inset: auto 0 2px;
  width: 200px;
  display: grid;
  margin: 0 auto;
}
@container (min-width: 760px) {
  .narrow {
    display: none;
  }
}
@container (width < 760px) {
  .wide,
  .narrow :global(.hint) {
    display: none;
  }
}
</style>
