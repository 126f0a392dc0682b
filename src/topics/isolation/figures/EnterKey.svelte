<!-- The Enter key, with the middle of its right edge at the origin. -->
<rect x="-21" y="-8" width="21" height="16" rx="3" />
<path d="M-6 -4V1H-15M-12 -2L-15 1L-12 4" />

<style>
rect {
  fill: var(--board);
  stroke: var(--edge);
  stroke-width: 1.4;
}
path {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.4;
}
</style>
