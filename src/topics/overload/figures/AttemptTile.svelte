<script lang="ts">
/** One attempt, centred at the origin: a square if it is the first, else a disc; hollow once abandoned. */
interface Props {
  isRetry: boolean;
  /** Width and height in CSS pixels. */
  size?: number;
  isAbandoned?: boolean;
  /** Whether the tile is drawn on a machine. */
  isRunning?: boolean;
  isFollowed?: boolean;
}
const {
  isRetry,
  size = 22,
  isAbandoned = false,
  isRunning = false,
  isFollowed = false,
}: Props = $props();
const getBox = (side: number) => ({
  x: -side / 2,
  y: -side / 2,
  width: side,
  height: side,
  rx: isRetry ? side / 2 : side / 7,
});
</script>

<g class={['attempt', { retry: isRetry, abandoned: isAbandoned, running: isRunning }]}>
  {#if isFollowed}<rect class="ring" {...getBox(size + 8)} />{/if}
  <rect class="face" {...getBox(size)} />
</g>

<style>
.ring {
  fill: var(--active);
  stroke: var(--active-line);
}
.face {
  fill: var(--accent);
}
.retry .face {
  fill: var(--e);
}
.running .face {
  stroke: var(--eye);
  stroke-width: 1.5;
}
.abandoned .face {
  fill: var(--well);
  stroke: var(--edge);
  stroke-width: 1.2;
}
</style>
