<script lang="ts">
import Machine from '#drawing/Machine.svelte';
</script>

<svg viewBox="0 0 128 88" aria-hidden="true">
  <g transform="translate(22 44)"><Machine width={26} isHeadOnly isSilent /></g>
  <g transform="translate(106 44)"><Machine width={26} isHeadOnly /></g>
  <rect x="56" y="22" width="22" height="44" rx="2" fill="var(--card)" stroke="var(--edge)" />
  <path d="M78 44H92" fill="none" stroke="var(--edge)" stroke-width="2" />
  <path d="M39 38l12 12m0-12l-12 12" fill="none" stroke="var(--danger)" stroke-width="4" />
  <rect
    x="60"
    y="36"
    width="14"
    height="16"
    rx="2"
    fill="var(--active)"
    stroke="var(--active-line)"
  />
</svg>
