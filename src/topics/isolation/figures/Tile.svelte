<script lang="ts" module>
import { isAnomalous, type Tile } from '../engine/exploration/engine.ts';

export type TileKind = 'blank' | 'right' | 'wrong' | 'read-anomaly' | 'stopped';

/**
 * Returns the tile's CSS class: `wrong` for non-serializable rows, `read-anomaly` for non-serializable
 * reads, `stopped` for an abort, else `right`.
 */
export function classifyTile(tile: Tile): TileKind {
  if (isAnomalous(tile)) return tile.verdict === 'reads' ? 'read-anomaly' : 'wrong';
  return tile.marks.some(({ as }) => as === 'refused') ? 'stopped' : 'right';
}
</script>

<script lang="ts">
import { getMarkerPath } from './layout.ts';

/** Tile of one interleaving: a mark per line from left to right, in one lane per transaction. */
interface Props {
  /** Outcome to draw; `null` while it is not revealed. */
  tile: Tile | null;
  /** Text at the right edge; `null` if there is no room. */
  label: string | null;
  /** Width in percent of the stage; `height` is in CSS pixels. */
  width: number;
  height: number;
  isSelected?: boolean;
  /** Whether the current replay can still end in this interleaving. */
  isReachable?: boolean;
}
const { tile, label, width, height, isSelected = false, isReachable = true }: Props = $props();
const kind = $derived<TileKind>(tile ? classifyTile(tile) : 'blank');
const size = $derived(height > 50 ? 4.2 : 2.8);
const displayLabel = $derived(kind === 'read-anomaly' && label !== null ? '?' : label);
/** Space for the marks left of the label, in percent of the tile's width. */
const marksWidth = $derived(displayLabel ? ([66, 56][displayLabel.length - 1] ?? 48) : 84);
/** Number of lanes, one per transaction. */
const lanes = $derived(Math.max(1, ...(tile?.marks.map(({ txn }) => txn) ?? [])) + 1);
const getLaneY = (txn: number) =>
  height * (lanes === 2 ? 0.34 + txn * 0.32 : (txn + 0.8) / (lanes + 0.6));
</script>

<svg
  width="{width}%"
  {height}
  overflow="visible"
  class="tile {kind}"
  class:picked={isSelected}
  class:impossible={!isReachable}
>
  <rect class="side" y="4" width="100%" {height} rx="3" />
  <rect class="face" width="100%" {height} rx="3" />
  {#if tile && height > 20}
    {#each tile.marks as { txn, as }, i (i)}
      <svg
        x="{8 + ((i + 0.5) * marksWidth) / tile.marks.length}%"
        y={getLaneY(txn)}
        overflow="visible"
      >
        {#if as === 'refused'}<path
            class="cross"
            d="M{-size} {-size}L{size} {size}M{size} {-size}L{-size} {size}"
          />
        {:else}<path class="press {as}" d={getMarkerPath(txn, size)} />{/if}
      </svg>
    {/each}
    {#if kind === 'wrong' && label === ''}<svg x="100%" overflow="visible">
        <path class="broken" d="M{-height / 3} -2H2V{height / 3}z" />
      </svg>{/if}
    {#if displayLabel}<text
        x="97%"
        y={height / 2 + (height > 50 ? 8 : 6)}
        text-anchor="end"
        class:large={height > 50}
      >
        {displayLabel}
      </text>{/if}
  {/if}
</svg>

<style>
.tile {
  --face: var(--card);
  --on: var(--ink);
  --rim: var(--edge);
}
.right {
  --face: var(--fresh);
  --on: var(--on-fresh);
  --rim: var(--fresh);
}
.wrong {
  --face: var(--danger);
  --on: var(--on-danger);
  --rim: var(--danger);
}
.read-anomaly {
  --rim: var(--danger);
}
.stopped {
  --rim: var(--fresh);
}
.face {
  fill: var(--face);
  stroke: var(--rim);
  stroke-width: 1.2;
}
@media (prefers-reduced-motion: no-preference) {
  :global(html:not([data-motion='off'])) .face {
    transition: fill 0.2s;
  }
}
.side {
  fill: color-mix(in oklab, var(--rim), black 40%);
}
:is(.read-anomaly, .stopped) .face {
  stroke-width: 2.5;
}
.picked .face {
  stroke: var(--accent);
  stroke-width: 4;
}
.broken {
  fill: var(--board);
}
.impossible {
  opacity: 0.3;
}
.press {
  fill: var(--on);
}
.waits {
  opacity: 0.55;
}
.dropped {
  fill: none;
  stroke: var(--on);
}
.cross {
  stroke: var(--danger);
  stroke-width: 2.6;
}
text {
  font: 800 15px var(--display);
  fill: var(--on);
}
.large {
  font-size: 22px;
}
.read-anomaly text {
  fill: var(--danger-ink);
}
</style>
