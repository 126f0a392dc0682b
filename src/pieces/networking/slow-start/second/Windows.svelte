<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { createXScale } from '#drawing/scale.ts';
import type { Transfer } from './model.ts';

/** The congestion window after each round trip, against the capacity of the path. */
interface Props {
  transfer: Transfer;
  /** The last state of the run, which sets the number of columns. */
  end: Transfer;
}
const { transfer, end }: Props = $props();
const { bdp, buffer } = $derived(transfer.config);

const [TOP_PX, BOTTOM_PX] = [136, 326];
const MIN_LABELLED_PX = 18;
const max = $derived(Math.max(2.05 * (bdp + buffer), end.window));
const columns = $derived(Math.max(7, end.rounds.length + 1));
const bars = $derived([...transfer.rounds, transfer]);
const getY = $derived(scaleLinear([0, max], [BOTTOM_PX, TOP_PX]));
const getX = $derived(createXScale(0, columns));

/** Returns the baseline of a bar's value, which moves above a dashed line that would cross it. */
function getValueY(window: number): number {
  const top = getY(window);
  const line = [bdp, bdp + buffer].map(getY).find((y) => y < top && y > top - MIN_LABELLED_PX);
  return (line ?? top) - 4;
}
</script>

<text class="title" y="112">Congestion window, in packets</text>
{#each { length: columns } as _, i (i)}
  <rect
    class="well"
    x={getX(i + 0.06)}
    y={TOP_PX - 19}
    width={getX(0.88)}
    height={BOTTOM_PX - TOP_PX + 19}
    rx="3"
    opacity="0.5"
  />
  <text class="small" x={getX(i + 0.5)} y={BOTTOM_PX + 15} text-anchor="middle">{i}</text>
{/each}
{#each bars as { window, lost }, i (i)}
  {const box = $derived({ x: getX(i + 0.14), width: getX(0.72) })}
  <rect
    class="bar"
    data-shared-id="kept {i}"
    {...box}
    y={getY(window - lost)}
    height={BOTTOM_PX - getY(window - lost)}
    fill="var(--{i === bars.length - 1 ? 'active' : 'calm'})"
  />
  <rect
    data-shared-id="lost {i}"
    {...box}
    y={getY(window)}
    height={BOTTOM_PX - getY(lost)}
    fill="var(--danger)"
  />
  {#if BOTTOM_PX - getY(lost) >= MIN_LABELLED_PX}
    <text
      class="title lost"
      data-shared-id="lost count {i}"
      x={getX(i + 0.5)}
      y={getY(window - lost / 2) + 5}
      text-anchor="middle"
    >
      {lost}
    </text>
  {/if}
{/each}
{#each [[bdp, 'path'], [bdp + buffer, 'path + buffer']] as const as [packets, name] (name)}
  <line x2="100%" y1={getY(packets)} y2={getY(packets)} />
  <text class="value" x="6" y={getY(packets) - 5}>{name}: {packets}</text>
{/each}
{#each bars as { window }, i (i)}
  <text
    class="value"
    data-shared-id="window {i}"
    x={getX(i + 0.5)}
    y={getValueY(window)}
    text-anchor="middle"
  >
    {Math.floor(window)}
  </text>
{/each}
<text class="small" x="50%" y={BOTTOM_PX + 32} text-anchor="middle">Round trips</text>

<style>
.title,
.value {
  font-size: var(--stage-small);
  font-weight: 700;
}
.value {
  paint-order: stroke;
  stroke: var(--board);
  stroke-width: 6;
  stroke-linejoin: round;
}
.lost {
  fill: var(--on-danger);
}
.bar {
  stroke: var(--edge);
  stroke-width: 0.75;
}
line {
  stroke: var(--ink);
  stroke-dasharray: 4 4;
}
</style>
