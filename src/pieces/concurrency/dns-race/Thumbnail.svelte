<script lang="ts">
import Machine from '#drawing/Machine.svelte';
</script>

<svg viewBox="0 0 128 88" aria-hidden="true">
  <g transform="translate(32 22)"><Machine width={24} isHeadOnly /></g>
  <g transform="translate(96 22)"><Machine width={24} isHeadOnly /></g>
  <path d="M32 38V48M96 38V48" fill="none" stroke="var(--edge)" stroke-width="2" />
  <path d="M20 52h24v26H20zM20 78L44 52" fill="none" stroke="var(--danger)" stroke-width="3" />
  <rect x="52" y="52" width="24" height="26" rx="2" fill="var(--calm)" stroke="var(--calm-line)" />
  <rect
    x="84"
    y="52"
    width="24"
    height="26"
    rx="2"
    fill="var(--active)"
    stroke="var(--active-line)"
  />
</svg>
