<script lang="ts">
import Machine from '#drawing/Machine.svelte';
</script>

<svg viewBox="0 0 128 88" aria-hidden="true">
  <path
    d="M24 44L64 20L104 24M24 44L62 66L104 64"
    fill="none"
    stroke="var(--active-line)"
    stroke-width="3"
  />
  <g transform="translate(24 44)"><Machine width={20} isHeadOnly /></g>
  <g transform="translate(64 20)"><Machine width={20} isHeadOnly /></g>
  <g transform="translate(62 66)"><Machine width={20} isHeadOnly /></g>
  <g transform="translate(104 24)"><Machine width={20} isHeadOnly /></g>
  <g transform="translate(104 64)"><Machine width={20} isHeadOnly isSilent /></g>
</svg>
