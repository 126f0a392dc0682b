<script lang="ts">
import { findConflict } from '../../engine/server-actions.ts';
import type { SyncState } from '../../engine/types.ts';
import { formatRange, formatSeat, NAMES } from '../../engine/wording.ts';

/** Convex's running mutations, and the result that their validation would have now. */
const { sync }: { sync: SyncState } = $props();

const columns = $derived(
  sync.clients.map(({ running }) => {
    if (!running) return { cells: ['–', '–', '–', '–'], hasConflict: false };
    const { snapshot, readSet, change } = running;
    const hasConflict = findConflict(sync, running) !== undefined;
    const written = change.write ? formatSeat(change.write.seat) : 'nothing';
    const cells = [`version ${snapshot}`, formatRange(readSet), written];
    return { cells: [...cells, hasConflict ? '✗ no: rerun' : '✓ yes'], hasConflict };
  }),
);
</script>

<h3>Mutations running on the server</h3>
<table>
  <thead>
    <tr>
      <td></td>{#each NAMES as name (name)}<th scope="col">{name}’s</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each ['Snapshot', 'Read set', 'Will write', 'Can commit'] as heading, row (heading)}
      <tr>
        <th scope="row">{heading}</th>
        {#each columns as { cells, hasConflict }, id (id)}
          <td class={{ conflict: hasConflict && row === 3 }}>{cells[row]}</td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>
<p>A mutation can commit only if its read set has not changed since its snapshot.</p>

<style>
table {
  font-size: 13px;
  table-layout: fixed;
}
th,
td {
  padding: 0;
  border: 0;
  line-height: 17.5px;
  white-space: nowrap;
}
.conflict {
  color: var(--danger-ink);
  font-weight: 700;
}
</style>
