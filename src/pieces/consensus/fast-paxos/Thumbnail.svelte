<svg viewBox="0 0 128 88" aria-hidden="true">
  <rect x="14" y="12" width="100" height="64" rx="4" fill="var(--card)" stroke="var(--edge)" />
  <rect
    x="24"
    y="20"
    width="20"
    height="20"
    rx="2"
    fill="var(--green)"
    stroke="var(--green-side)"
  />
  <rect x="24" y="48" width="20" height="20" rx="10" fill="var(--blue)" stroke="var(--blue-side)" />
  <rect
    x="48"
    y="20"
    width="20"
    height="20"
    rx="2"
    fill="var(--green)"
    stroke="var(--green-side)"
  />
  <rect x="48" y="48" width="20" height="20" rx="10" fill="var(--blue)" stroke="var(--blue-side)" />
  <path d="M76 12V76" fill="none" stroke="var(--rule)" stroke-width="2" />
  <rect
    x="85"
    y="34"
    width="20"
    height="20"
    rx="2"
    fill="var(--green)"
    stroke="var(--green-side)"
  />
</svg>
