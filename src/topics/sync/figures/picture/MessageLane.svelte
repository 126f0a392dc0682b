<script lang="ts">
import { getCentre, getQueueBox, getRight, type Layout, percent, toAttributes } from './layout.ts';
import type { Lane } from './view.ts';

/** The oldest messages in one direction of a connection. */
const { lane, layout }: { lane: Lane; layout: Layout } = $props();

const { client, direction, packets } = $derived(lane);
const phone = $derived(layout.phones[client]);
const isWide = $derived(layout.name === 'wide');
const isUp = $derived(direction === 'up');
const angle = $derived((phone.serverAngle + (isUp ? 0 : 180)) % 360);
const shown = $derived(packets.slice(0, layout.queueLength));
const hiddenCount = $derived(packets.length - shown.length);
const ends = $derived([
  `${layout.name} ${client} list`,
  `${layout.name} ${layout.server.stages ? 'stage 0' : 'log'}`,
]);
</script>

{#each shown as { key, label: [title, detail] }, i (key)}
  {const box = $derived(getQueueBox(layout, lane, i))}
  {const centre = $derived(getCentre(box))}
  {const tip = $derived(
    isWide
      ? { x: angle === 0 ? getRight(box) : percent(box.x), y: box.y + box.height / 2 }
      : { x: centre, y: isUp ? box.y + box.height : box.y },
  )}
  <g
    class="packet"
    data-shared-id="{layout.name} {client} {direction} {key}"
    data-from={ends[isUp ? 0 : 1]}
    data-to={ends[isUp ? 1 : 0]}
  >
    <rect {...toAttributes(box)} rx="3" />
    <svg {...tip} overflow="visible">
      <path d="M-1-16 7 0-1 16" transform="rotate({angle})" />
    </svg>
    <text class="title centred" x={centre} y={box.y + 15}>{title}</text>
    <text class="detail centred" x={centre} y={box.y + 30}>{detail}</text>
  </g>
{/each}
{#if hiddenCount > 0}
  {const box = $derived(getQueueBox(layout, lane, shown.length - 1))}
  <svg x={getRight(box)} y={box.y} overflow="visible">
    <rect class="badge" x="-20" y="-10" width="22" height="16" rx="8" />
    <text class="detail centred" x="-9" y="2">+{hiddenCount}</text>
  </svg>
{/if}

<style>
.packet :is(rect, path) {
  fill: var(--active);
  stroke: var(--active-line);
  stroke-width: 1.2;
}
.packet text {
  fill: var(--on-active);
}
.badge {
  fill: var(--card);
  stroke: var(--active-line);
}
</style>
