<script lang="ts">
import SharedElement from '#drawing/SharedElement.svelte';
import Tile from '#drawing/Tile.svelte';
import { describeContent, type Outcome } from '../engine/verdict.ts';
import FilePages from './FilePages.svelte';
import { getTileBox, getTone, type TileGrid } from './tiles.ts';

/**
 * One tile for each content that a cut can leave in the saved file. Disks that differ only in other
 * files share a tile. An outcome without states is not possible, and lies flat.
 */
interface Props {
  outcomes: readonly Outcome[];
  grid: TileGrid;
  /** Content of the selected tile. */
  selected?: string | null | undefined;
  /** ID of the shared element from which the tiles are dealt. */
  from?: string;
  /** Number of rows whose unused places are drawn flat. */
  rowCount?: number;
}
const { outcomes, grid, selected, from, rowCount = 0 }: Props = $props();
/** Least height of a tile with room for its words. */
const MIN_WORDS_HEIGHT = 80;
</script>

{#each { length: Math.max(0, rowCount * grid.columns - outcomes.length) }, i (i)}
  {@const { x, y, width, height } = getTileBox(grid, outcomes.length + i)}
  <SharedElement name="place {outcomes.length + i}" {x} {y}>
    <Tile {width} {height} tone="flat" />
  </SharedElement>
{/each}
{#each outcomes as outcome, i (outcome.content)}
  {@const { x, y, width, centre, height } = getTileBox(grid, i)}
  {@const { content, verdict, states } = outcome}
  {@const tone = states.length > 0 ? getTone(verdict) : 'flat'}
  {@const hasWords = height >= MIN_WORDS_HEIGHT}
  <SharedElement
    name="tile {content ?? 'gone'}"
    {x}
    {y}
    {from}
    stagger={from ? i / Math.max(1, outcomes.length - 1) : undefined}
  >
    <Tile {width} {height} {tone} isSelected={content === selected} />
    {#if tone !== 'flat'}
      <svg
        x={centre}
        y={hasWords ? height * 0.31 : 23}
        overflow="visible"
        class={tone}
        class:dense={grid.columns > 5}
      >
        <g class="pages"><FilePages {content} size={36} /></g>
        {#if hasWords}
          {@const words = describeContent(outcome)}
          {@const [, head = '', last] = /^(?:(.*) )?(\S+)$/.exec(words)!}
          <text class="words" y={height * 0.39}>{words}</text>
          <text class="wrapped" y={height * 0.24 + 3}>
            {head || last}<tspan x="0" dy="1.05em">{head && last}</tspan>
          </text>
        {/if}
        {#if states.length > 1}<text
            class="count soft"
            y={hasWords ? height * 0.69 - 11 : height - 32}
          >
            {states.length} disks
          </text>{/if}
      </svg>
    {/if}
  </SharedElement>
{/each}

<style>
text {
  text-anchor: middle;
}
.words,
.wrapped {
  font-weight: 700;
}
.wrapped {
  display: none;
  font-size: 12px;
}
.count {
  font-size: 13px;
}
.good :is(.words, .wrapped) {
  fill: var(--fresh-ink);
}
.bad :is(.words, .wrapped) {
  fill: var(--danger-ink);
}
@container (width < 680px) {
  .words {
    font-size: 13px;
  }
}
@container (width < 560px) {
  .words {
    display: none;
  }
  .wrapped {
    display: inline;
  }
  .pages {
    scale: 0.62;
  }
  .dense .pages {
    scale: 0.58;
  }
  .count {
    font-size: 12px;
  }
}
:global([data-min-font]) {
  .words {
    display: none;
  }
  .wrapped {
    display: inline;
  }
}
</style>
