<svg viewBox="0 0 128 88" aria-hidden="true">
  <g stroke="var(--edge)" stroke-width="1.5">
    <path d="M8 10h16v16H8zM24 10h16v16H24z" fill="var(--card)" />
    <path d="M40 10h16v16H40zM56 10h16v16H56zM72 10h16v16H72z" fill="var(--active)" />
    <path d="M88 10h16v16H88zM104 10h16v16h-16z" fill="var(--pink)" />
  </g>
  <path
    d="M26 78V66h11v12zM40 78V38h11v40zM54 78V44h11v34zM68 78V58h11v20zM82 78V68h11v10zM96 78v-4h11v4z"
    fill="var(--tile)"
  />
  <path d="M8 79h112" stroke="var(--edge)" stroke-width="2" />
</svg>
