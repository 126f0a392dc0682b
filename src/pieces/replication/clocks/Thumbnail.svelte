<svg viewBox="0 0 128 88" aria-hidden="true">
  <path d="M10 24H118M10 64H118" fill="none" stroke="var(--rule)" stroke-width="2" />
  <path d="M26 24L62 64L102 24" fill="none" stroke="var(--edge)" stroke-width="3" />
  <rect x="16" y="14" width="20" height="20" rx="10" fill="var(--card)" stroke="var(--edge)" />
  <rect
    x="52"
    y="54"
    width="20"
    height="20"
    rx="10"
    fill="var(--active)"
    stroke="var(--active-line)"
  />
  <rect x="92" y="14" width="20" height="20" rx="10" fill="var(--card)" stroke="var(--edge)" />
</svg>
