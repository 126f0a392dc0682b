<script lang="ts">
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import Stage from '#drawing/Stage.svelte';
import type { StageController } from '#player/stage.ts';
import type { Doc, ListElement } from '../../engine/algorithm.ts';
import type { sessionEngine } from '../../engine/session/engine.ts';
import { layOutPanels } from './picture-layout.ts';
import type { TreeSource } from './source.ts';
import TreeButtons from './TreeButtons.svelte';
import TreePanel from './TreePanel.svelte';

/** Stage with upright trees of single characters, one below the other, in a wide and a narrow layout of which one is displayed. */
interface Props extends StageParts {
  sources: readonly TreeSource[];
  /** Each panel's document at the end of the run. */
  finalDocs: readonly Doc[];
  /** CSS pixels. */
  heights: readonly [wide: number, narrow: number];
  controller: Pick<StageController<typeof sessionEngine>, 'selection' | 'select'> | undefined;
  /** Text at the right of the first title, such as the replica that is drawn. */
  corner?: string;
  minColumns?: number;
  onpick?: ((element: ListElement) => void) | undefined;
}
const {
  sources,
  finalDocs,
  heights,
  controller,
  corner,
  minColumns = 10,
  onpick,
  ...parts
}: Props = $props();
const { first, readCount } = $derived(controller?.selection ?? {});
const layouts = $derived(
  (['wide', 'narrow'] as const).map((name, i) => ({
    name,
    boxes: layOutPanels(sources, {
      ...{ height: heights[i]!, isNarrow: name === 'narrow', hasTagRow: true },
      ...{ minColumns, finalDocs, first, visibleIndex: readCount },
    }),
  })),
);
</script>

<div class="trees">
  <Stage height={heights[0]} narrowHeight={heights[1]} overlay={controller && overlay} {...parts}>
    {#snippet picture()}
      {#each layouts as { name, boxes } (name)}
        <g class={name}>
          {#each sources as source, i (i)}
            <TreePanel
              name="{name} {i}"
              {source}
              box={boxes[i]!}
              {readCount}
              corner={i === 0 ? corner : undefined}
            />
          {/each}
        </g>
      {/each}
    {/snippet}
  </Stage>
</div>

{#snippet overlay()}
  {#each layouts as { name, boxes } (name)}
    <div class={name}>
      <TreeButtons
        {sources}
        {boxes}
        {onpick}
        onscroll={(column) => controller!.select('first', column)}
      />
    </div>
  {/each}
{/snippet}

<style>
@container (min-width: 560px) {
  .narrow {
    display: none;
  }
}
@container (width < 560px) {
  .wide {
    display: none;
  }
}
</style>
