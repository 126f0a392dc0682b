<script lang="ts">
import Machine from '#drawing/Machine.svelte';
</script>

<svg viewBox="0 0 128 88" aria-hidden="true">
  <g transform="translate(28 28)"><Machine width={26} isHeadOnly /></g>
  <g transform="translate(100 28)"><Machine width={26} isHeadOnly /></g>
  <path d="M58 22l12 12m0-12l-12 12" fill="none" stroke="var(--danger)" stroke-width="4" />
  <rect x="10" y="56" width="16" height="20" rx="2" fill="var(--fresh)" />
  <rect x="30" y="56" width="16" height="20" rx="2" fill="var(--card)" stroke="var(--edge)" />
  <rect x="92" y="56" width="16" height="20" rx="2" fill="var(--fresh)" />
</svg>
