<svg viewBox="0 0 128 88" aria-hidden="true">
  {#each { length: 4 }, lane (lane)}
    {#each [8, 50] as start (start)}
      {const x = $derived(start + 10 * lane)}
      <rect {x} y={10 + 18 * lane} width="28" height="14" fill="var(--calm)" stroke="var(--edge)" />
      <rect
        x={x + 28}
        y={10 + 18 * lane}
        width="10"
        height="14"
        fill="var(--fresh)"
        stroke="var(--edge)"
      />
    {/each}
  {/each}
</svg>
