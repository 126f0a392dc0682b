<script lang="ts">
import Machine from '#drawing/Machine.svelte';
</script>

<svg viewBox="0 0 128 88" aria-hidden="true">
  <path
    d="M34 22H84M34 48H118M34 70H118M38 22L50 48M38 22L54 70M62 48L72 22M66 70L80 22"
    fill="none"
    stroke="var(--edge)"
    stroke-width="2"
  />
  <rect
    x="50"
    y="44"
    width="68"
    height="8"
    rx="2"
    fill="var(--active)"
    stroke="var(--active-line)"
  />
  <rect
    x="54"
    y="66"
    width="64"
    height="8"
    rx="2"
    fill="var(--active)"
    stroke="var(--active-line)"
  />
  <path d="M87 15l14 14m0-14l-14 14" fill="none" stroke="var(--danger)" stroke-width="4" />
  <g transform="translate(19 21)"><Machine width={18} isHeadOnly /></g>
  <g transform="translate(19 46)"><Machine width={18} isHeadOnly /></g>
  <g transform="translate(19 69)"><Machine width={18} isHeadOnly /></g>
</svg>
