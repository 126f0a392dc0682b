<script lang="ts">
/** Point on one end of its parent, towards the acceptors or the proposers. */
const { isForward }: { isForward: boolean } = $props();
</script>

<svg
  class={{ forward: isForward }}
  viewBox="-1 -1 2 2"
  preserveAspectRatio="none"
  aria-hidden="true"
>
  <path d="M1.200-1H.9L-1 0 .9 1h.3" />
</svg>

<style>
svg {
  position: absolute;
  inset: var(--tip-inset) auto auto -10px;
  width: 10px;
  height: calc(100% - 2 * var(--tip-inset));
  overflow: visible;
}
path {
  fill: var(--face);
  stroke: var(--line);
  stroke-width: 2px;
  stroke-linejoin: round;
  vector-effect: non-scaling-stroke;
}
.forward {
  left: 100%;

  path {
    rotate: 180deg;
  }
}
@container (width < 560px) {
  svg {
    inset: -7px auto auto var(--tip-inset);
    width: calc(100% - 2 * var(--tip-inset));
    height: 7px;
  }
  path {
    rotate: 90deg;
  }
  .forward {
    inset: 100% auto auto var(--tip-inset);

    path {
      rotate: 270deg;
    }
  }
}
</style>
