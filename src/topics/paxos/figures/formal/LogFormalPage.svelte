<script lang="ts">
import type { FormalPage } from './log-formal.ts';

/** An action with its conjuncts, what it changes, and the variables of each member. */
const { page }: { page: FormalPage } = $props();
</script>

<div class="panel">
  <p><code class="name">{page.name}</code> {page.note}</p>
  {#if page.conditions.length > 0}
    <ul>
      {#each page.conditions as c (c.formula)}
        <li class={{ off: c.isDisabled, no: !c.holds && !c.isDisabled }}>
          <span
            class="mark"
            role="img"
            aria-label={c.isDisabled ? 'not asked' : c.holds ? 'holds' : 'does not hold'}
          >
            {c.isDisabled ? '–' : c.holds ? '✓' : '✗'}
          </span>
          <code>{c.formula}</code>
        </li>
      {/each}
      {#each page.effects as effect (effect)}
        <li><span class="mark" role="img" aria-label="then">⇒</span><code>{effect}</code></li>
      {/each}
    </ul>
  {/if}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll" tabindex="0" role="group" aria-label="Variables">
    <table>
      <thead>
        <tr>
          <th scope="col">a</th>{#each page.memberNames as head (head)}<th scope="col">
              {head}
            </th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each page.rows as row (row.name)}
          <tr>
            <th scope="row"><code>{row.name}</code></th>
            {#each row.cells as cell, i (i)}<td
                class={{ changed: cell.changed, none: cell.text === 'None' }}
              >
                {cell.text}
              </td>{/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
  {#each page.globalVariables as line (line)}<p><code>{line}</code></p>{/each}
  <p class="key">{page.legend}</p>
</div>

<style>
.panel {
  padding: 12px 16px;
  background: var(--well);
  border-radius: 8px;
  font-size: 14px;
}
p {
  margin: 0 0 6px;
}
code {
  font-family: var(--mono);
  font-size: 13px;
}
.name,
.changed {
  font-weight: 600;
}
ul {
  list-style: none;
  margin: 0 0 8px;
  padding: 0;
}
li {
  display: flex;
  gap: 8px;
}
.mark {
  flex: none;
  width: 1em;
  color: var(--fresh-ink);
}
.no .mark,
.no code {
  color: var(--danger-ink);
}
.off code,
.none,
.key {
  color: var(--soft);
}
.scroll {
  overflow-x: auto;
  margin-bottom: 8px;
}
table {
  border-collapse: collapse;
  font-variant-numeric: tabular-nums;
  font-size: 13px;
}
th,
td {
  padding: 2px 14px 2px 0;
  text-align: left;
  font-weight: 400;
  white-space: nowrap;
}
.changed {
  color: var(--active-ink);
}
</style>
