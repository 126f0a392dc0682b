<script lang="ts" module>
/** Shapes on a 16-unit grid, drawn with the current colour. */
const SHAPES = {
  first: 'M3.5 3v10M13 8H6.5M9.5 4.5 6 8l3.5 3.5',
  back: 'M11 3.5v9L4.5 8z',
  forward: 'M5 3.5v9L11.5 8z',
  play: 'M4.5 2.8v10.4L13 8z',
  pause: 'M4 3h3v10H4zM9 3h3v10H9z',
  fork: 'M4 2.5v11M4 9c0-3 7-1.5 7-5.5M8.7 5 11 2.7 13.3 5',
  close: 'm4 4 8 8M12 4l-8 8',
  more: 'M3.4 8h.01M8 8h.01M12.6 8h.01',
} as const;
const FILLED = new Set<string>(['back', 'forward', 'play', 'pause']);
</script>

<script lang="ts">
const { name }: { name: keyof typeof SHAPES } = $props();
</script>

<svg
  class="icon"
  class:filled={FILLED.has(name)}
  viewBox="0 0 16 16"
  width="16"
  height="16"
  aria-hidden="true"
>
  <path d={SHAPES[name]} />
</svg>

<style>
.icon {
  flex: none;
  vertical-align: -2px;
  fill: none;
  stroke: currentColor;
  stroke-width: 1.5;
  stroke-linecap: round;
  stroke-linejoin: round;
}
.icon.filled {
  fill: currentColor;
  stroke: none;
  width: 13px;
}
</style>
