<script lang="ts">
import type { InitialRow, Script } from '../engine/statements.ts';
import type { Value } from '../engine/values.ts';

/** Editor for a script's initial rows. */
interface Props {
  script: Script;
  onChange: (rows: readonly InitialRow[]) => void;
}
const { script, onChange }: Props = $props();

const parseCell = (text: string, before: Value): Value => {
  const trimmed = text.trim();
  if (trimmed === '' || trimmed === 'null') return null;
  if (typeof before === 'boolean') return /^(t|true|1)$/i.test(trimmed);
  return /^-?\d{1,15}(\.\d+)?$/.test(trimmed) ? Number(trimmed) : trimmed;
};
function setCell(row: InitialRow, column: string, text: string) {
  const value = { ...row.value, [column]: parseCell(text, row.value[column] ?? null) };
  onChange(script.rows.map((each) => (each === row ? { ...row, value } : each)));
}
const getKeyColumns = (table: string) =>
  script.tables.find(({ name }) => name === table)?.key ?? [];
</script>

<p class="small-controls">
  Rows at the start
  {#each script.rows as row (row.key)}
    <span class="row">
      <b>{row.table}{row.times > 1 ? ` (${row.times} times)` : ''}</b>
      {#each Object.entries(row.value) as [column, value] (column)}
        {#if getKeyColumns(row.table).includes(column)}<span>{column} {value}</span>
        {:else}<label>
            {column}
            <input
              class="text-field"
              type="text"
              size="6"
              value={String(value ?? 'null')}
              onchange={(event) => setCell(row, column, event.currentTarget.value)}
            />
          </label>{/if}
      {/each}
    </span>
  {:else}<span class="row">none: the tables are empty</span>{/each}
</p>

<style>
p {
  display: flex;
  flex-wrap: wrap;
  gap: 6px 16px;
  align-items: center;
  margin: 0;
  font-size: 14px;
  color: var(--soft);
}
.row {
  display: inline-flex;
  flex-wrap: wrap;
  gap: 4px 10px;
  align-items: center;
  color: var(--ink);
}
input {
  font: 13px var(--mono);
}
</style>
