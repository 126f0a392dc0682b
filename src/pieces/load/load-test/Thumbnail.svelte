<svg viewBox="0 0 128 88" aria-hidden="true">
  <path d="M12 71H40M96 71H116" fill="none" stroke="var(--fresh)" stroke-width="6" />
  <path
    d="M46 74V14M56 74V25M66 74V36M76 74V47M86 74V58"
    fill="none"
    stroke="var(--danger)"
    stroke-width="7"
  />
  <path d="M10 75H118" fill="none" stroke="var(--edge)" stroke-width="2" />
</svg>
