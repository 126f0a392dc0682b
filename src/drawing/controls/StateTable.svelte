<script lang="ts">
import { untrack } from 'svelte';
import { provideFacts } from '../panel-outlet.svelte.ts';

/** State of a figure, one named row per party or measure. Values that have changed are marked. */
interface Props {
  /** Headings of the value columns, if there are several. */
  columns?: readonly string[] | undefined;
  rows: readonly Row[];
  /** The same rows in the previous frame. */
  previous?: readonly Row[];
  /** Whether a slide shows the rows, which may displace its legend. */
  isOnSlide?: boolean;
}
type Row = readonly [name: string, ...values: string[]];
const { columns, rows, previous = rows, isOnSlide = true }: Props = $props();

if (untrack(() => isOnSlide))
  provideFacts(() =>
    rows.map(([name, ...values], row) => ({
      name,
      value: values
        .map((value, i) => (columns ? `${columns[i]} ${value}` : value).trim())
        .join(', '),
      isCurrent: values.some((value, i) => value !== previous[row]?.[i + 1]),
    })),
  );
</script>

<table>
  {#if columns}
    <thead>
      <tr>
        <td></td>{#each columns as column (column)}<th scope="col">{column}</th>{/each}
      </tr>
    </thead>
  {/if}
  <tbody>
    {#each rows as [name, ...values], row (name)}
      <tr data-part={name}>
        <th scope="row">{name}</th>
        {#each values as value, i (i)}
          <td class={{ changed: value !== previous[row]?.[i + 1] }}>{value}</td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
table {
  margin-top: 6px;
  font-size: 13.5px;
  white-space: nowrap;
}
:global(.panel) > table:first-child {
  margin-top: 0;
}
tbody th {
  border-top: 1px solid var(--rule);
}
thead td {
  border: 0;
}
td,
thead th {
  padding: 3px 4px;
  text-align: right;
}
.changed {
  background: var(--active-wash);
  font-weight: 700;
}
</style>
