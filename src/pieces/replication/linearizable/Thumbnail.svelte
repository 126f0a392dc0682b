<svg viewBox="0 0 128 88" aria-hidden="true">
  <rect x="12" y="14" width="104" height="16" rx="8" fill="var(--a-wash)" stroke="var(--a)" />
  <rect x="28" y="36" width="34" height="16" rx="2" fill="var(--b-wash)" stroke="var(--b)" />
  <rect x="72" y="58" width="34" height="16" rx="2" fill="var(--c-wash)" stroke="var(--c)" />
  <path d="M34 14v16M50 36v16" fill="none" stroke="var(--ink)" stroke-width="4" />
  <path d="M90 58v16" fill="none" stroke="var(--danger)" stroke-width="4" />
</svg>
