<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import Stage from '#drawing/Stage.svelte';
import type { SimFrame } from '../sim-view.ts';
import type { Layouts } from './layout.ts';
import StoreLegend from './StoreLegend.svelte';
import StorePicture from './StorePicture.svelte';
import { type Cell, getStoreView } from './view.ts';

/** Stage of a store with letter keys. It chooses between the layouts by a container query. */
interface Props extends Omit<StageParts, 'legend'> {
  frame: SimFrame;
  frames: readonly SimFrame[];
  layouts: Layouts;
  /** Key whose versions are outlined. If absent, the versions that a snapshot sees are. */
  selectedKey?: number | null | undefined;
}
const { frame, frames, layouts, selectedKey, ...parts }: Props = $props();
const { mergedSeq } = $derived(getStoreView(frame));
const { wide, narrow } = $derived(layouts);
const isMarked = (cell: Cell): boolean =>
  selectedKey === undefined ? cell.isInSnapshot : cell.key === selectedKey;

const formatEntry = ({ letter, value, tone }: Cell): string =>
  `${value === null ? `tombstone of ${letter}` : `${letter} = ${value}`}${tone === 'dropped' ? ' (dropped)' : ''}`;
describePicture(() => {
  const { memtable, wal, levels, output } = getStoreView(frame);
  const drawn = [memtable, wal, ...levels, output].filter(({ id }) =>
    wide.rows.some((row) => row.id === id),
  );
  const rows = drawn.flatMap(({ name, groups }) =>
    groups.length === 0
      ? [[name, 'empty']]
      : groups.map(({ labels: [label], cells, status }) => [
          [!label?.startsWith(name) && name, label, status !== 'normal' && status]
            .filter(Boolean)
            .join(', '),
          cells.map(formatEntry).join(', ') || 'empty',
        ]),
  );
  return { 'Entries in memory and on disk': [['Place', 'Entries'], ...rows] };
});
</script>

{#snippet legend()}<StoreLegend {frames} hasSelection={selectedKey !== undefined} />{/snippet}

<div
  class="store"
  class:columns={wide.axisTitle !== null}
  style:--narrow-height="{(narrow ?? wide).height}px"
>
  <Stage height={wide.height} hasLaneNames {legend} {...parts}>
    {#snippet picture()}
      <g class:wide={narrow}><StorePicture layout={wide} prefix="" {mergedSeq} {isMarked} /></g>
      {#if narrow}
        <g class="narrow">
          <StorePicture layout={narrow} prefix="narrow-" {mergedSeq} {isMarked} />
        </g>
      {/if}
    {/snippet}
  </Stage>
</div>

<style>
.store > :global(.sheet.sheet.names) {
  --names: max(98px, 8.2 * var(--min-font, 0px));
}
.narrow {
  display: none;
}
@container (max-width: 859px) {
  .columns .wide {
    display: none;
  }
  .columns .narrow {
    display: inline;
  }
}
@container (max-width: 659px) {
  .wide {
    display: none;
  }
  .narrow {
    display: inline;
  }
  .store > :global(.sheet) {
    height: var(--narrow-height) !important;
  }
}
@container (max-width: 559px) {
  .store > :global(.sheet.sheet.names) {
    --names: 42px;
  }
}
</style>
