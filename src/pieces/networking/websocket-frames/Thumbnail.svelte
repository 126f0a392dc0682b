<svg viewBox="0 0 128 88" aria-hidden="true">
  <path
    d="M46 8h17v20H46zM65 8h17v20H65zM84 8h17v20H84zM103 8h17v20h-17z"
    fill="var(--card)"
    stroke="var(--edge)"
  />
  <path d="M46 32h17v20H46zM65 32h17v20H65zM84 32h17v20H84zM103 32h17v20h-17z" fill="var(--pink)" />
  <path
    d="M46 60h17v20H46zM65 60h17v20H65zM84 60h17v20H84zM103 60h17v20h-17z"
    fill="var(--active)"
    stroke="var(--edge)"
  />
  <path d="M8 60h17v20H8zM27 60h17v20H27z" fill="var(--calm)" />
  <path
    d="M16 30a10 10 0 1 0 20 0 10 10 0 1 0-20 0h20M26 20v20"
    fill="none"
    stroke="var(--ink)"
    stroke-width="2"
  />
</svg>
