<script lang="ts">
import Machine from '#drawing/Machine.svelte';
</script>

<svg viewBox="0 0 128 88" aria-hidden="true">
  <path
    d="M64 34L20 66M64 34L49 66M64 34L79 66M64 34L108 66"
    fill="none"
    stroke="var(--edge)"
    stroke-width="2"
  />
  <path d="M57 20v-4a7 7 0 0 1 14 0v4" fill="none" stroke="var(--edge)" stroke-width="3" />
  <rect
    x="52"
    y="20"
    width="24"
    height="18"
    rx="2"
    fill="var(--active)"
    stroke="var(--active-line)"
  />
  <g transform="translate(20 66)"><Machine width={20} isHeadOnly /></g>
  <g transform="translate(49 66)"><Machine width={20} isHeadOnly /></g>
  <g transform="translate(79 66)"><Machine width={20} isHeadOnly /></g>
  <g transform="translate(108 66)"><Machine width={20} isHeadOnly /></g>
</svg>
