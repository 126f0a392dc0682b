<script lang="ts">
/** A seat that fills a box. It has the `fill` and the `stroke` of its parent. */
const box: Record<'x' | 'y' | 'width' | 'height', string | number> = $props();
</script>

<svg {...box} viewBox="-23 -22 46 42" preserveAspectRatio="none" overflow="visible">
  <path
    d="M-15 3v-17q0-7 7-7h16q7 0 7 7V3zM-15 3h30v10h-30zM-15-1q0-4-3.5-4t-3.5 4v14h7zM15-1q0-4 3.5-4t3.5 4v14h-7zM-16 13v6M16 13v6"
    stroke-linejoin="round"
    vector-effect="non-scaling-stroke"
  />
</svg>
