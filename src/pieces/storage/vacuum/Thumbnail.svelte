<svg viewBox="0 0 128 88" aria-hidden="true">
  {#each { length: 5 }, page (page)}
    {const x = $derived(6 + 24 * page)}
    <rect {x} y="10" width="20" height="68" rx="3" fill="var(--card)" stroke="var(--edge)" />
    {#each { length: 4 }, slot (slot)}
      {const fill = $derived(page === 4 && slot === 3 ? 'var(--ink)' : 'var(--well)')}
      <rect x={x + 3} y={14 + 16 * slot} width="14" height="12" rx="2" {fill} />
    {/each}
  {/each}
</svg>
