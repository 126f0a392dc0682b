<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import type { NodeId } from '../engine/types.ts';
import type { Cell } from './cluster-view.ts';

/** An entry of a node's log, or the place of a write that the log lacks. */
interface Props {
  cell: Cell;
  node: NodeId;
  upstream: NodeId | null;
  columns: number;
  canSend: boolean;
}
const { cell, node, upstream, columns, canSend }: Props = $props();
const { id, place, timeline } = $derived(cell);
const isDense = $derived(columns > 4);

const detail = $derived.by(() => {
  if (timeline) return `${isDense ? 'T' : 'timeline '}${timeline}`;
  if (columns > 2) return null;
  if (place === 'memory') return 'in memory only';
  return cell.isVisible ? 'on disk, visible' : 'on disk, not visible';
});
</script>

<svg x={toPercent(cell.column / columns)} width={toPercent(1 / columns)} overflow="visible">
  {#if place === 'disk' || place === 'memory'}
    <g
      class={place}
      class:touched={cell.isTouched}
      data-entry={id}
      data-shared-id="entry {node} {id}"
      data-from={upstream ? `entry ${upstream} ${id}` : undefined}
    >
      <rect class="entry" x="4%" width="92%" height="32" rx="3" />
      <text x="50%" y={detail ? 15 : 22}>
        {#if !isDense}<tspan class="noun">{'write '}</tspan>{/if}<tspan class="letter">{id}</tspan>
      </text>
      {#if detail}<text class="detail" x="50%" y="28">{detail}</text>{/if}
    </g>
    {#if cell.isVisible}<rect class="visible" x="4%" y="34" width="92%" height="4" rx="2" />{/if}
  {:else}
    {@const hasButton = place === 'next' && canSend}
    <rect
      class="gap"
      class:send={hasButton}
      x="4%"
      width="92%"
      height="32"
      rx={hasButton ? 6 : 3}
    />
    {#if hasButton}
      <text class="verb" class:detail={isDense} x="50%" y="21">
        {isDense ? 'Send' : `Send ${id}`}
      </text>
    {:else if !isDense}
      <text class="small" x="50%" y="21">missing</text>
    {/if}
  {/if}
</svg>

<style>
text {
  text-anchor: middle;
}
.entry {
  fill: var(--card);
  stroke: var(--ink);
}
.disk .entry {
  fill: var(--calm);
  stroke: var(--calm-line);
}
.disk text {
  fill: var(--on-calm);
}
.touched .entry {
  stroke: var(--active);
  stroke-width: 4;
}
.noun {
  font-size: 13px;
}
.letter {
  font-size: 16px;
  font-weight: 700;
}
.verb {
  font-size: 14px;
  font-weight: 700;
}
.detail {
  font-size: 12px;
}
.visible {
  fill: var(--ink);
}
.gap {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 3;
}
.send {
  fill: var(--accent-wash);
  stroke: var(--accent);
  stroke-width: 1.5;
  stroke-dasharray: none;
}
</style>
