<script lang="ts">
/** One try, centred at the origin: thick while its caller waits, and a broken outline afterwards. */
interface Props {
  /** Number of the try, from 1; omitted on a tile too small for it. */
  number?: number | undefined;
  /** Width and height in CSS pixels. */
  size?: number;
  isAbandoned: boolean;
  /** Whether the tile is drawn on a machine. */
  isRunning?: boolean;
  isFollowed?: boolean;
}
const { number, size = 26, isAbandoned, isRunning = false, isFollowed = false }: Props = $props();
const box = $derived({ x: -size / 2, y: -size / 2, width: size, height: size, rx: size / 7 });
</script>

<g class="try" class:abandoned={isAbandoned} class:running={isRunning} class:followed={isFollowed}>
  <rect class="side" {...box} y={box.y + 3} />
  <rect class="top" {...box} />
  {#if number}<text y={size * 0.2} font-size={size * 0.58}>{number}</text>{/if}
</g>

<style>
.side {
  fill: var(--ink);
}
.top {
  fill: var(--card);
  stroke: var(--ink);
  stroke-width: 1.5;
}
.try text {
  fill: var(--ink);
  font-weight: 700;
  text-anchor: middle;
}
.running .top {
  fill: var(--active);
  stroke: none;
}
.try.running text {
  fill: var(--on-active);
}
.followed .top {
  fill: var(--accent);
}
.try.followed text {
  fill: var(--on-accent);
}
:is(.abandoned, .running) .side {
  fill: none;
}
.abandoned .top {
  fill: none;
  stroke: var(--danger-ink);
  stroke-width: 1.8;
  stroke-dasharray: 4 3;
}
.try.abandoned text {
  fill: var(--danger-ink);
}
/* A machine is dark in the light theme, and light in the dark one. */
.abandoned.running {
  --danger-ink: color-mix(in oklab, var(--danger) 55%, var(--eye));
}
.abandoned.followed .top {
  fill: var(--accent-wash);
  stroke: var(--accent);
  stroke-width: 2.5;
}
.try.abandoned.followed text {
  fill: var(--ink);
}
</style>
