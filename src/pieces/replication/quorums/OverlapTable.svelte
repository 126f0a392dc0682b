<script lang="ts">
import { listOverlaps, listQuorums, type QuorumConfig } from './model.ts';

/** The replicas that each possible write quorum shares with each possible read quorum. */
const { w, r }: QuorumConfig = $props();
const overlaps = $derived(listOverlaps({ w, r }));
</script>

<table>
  <caption>Replicas in both quorums, unless sloppy</caption>
  <thead>
    <tr>
      <td></td>
      {#each listQuorums(r) as asked (asked)}<th scope="col">read {asked}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each listQuorums(w) as written, row (written)}
      <tr>
        <th scope="row">write {written}</th>
        {#each overlaps[row]! as shared, i (i)}<td class={{ missed: !shared }}>
            {shared || 'none'}
          </td>{/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
table {
  margin-top: 8px;
  border-collapse: separate;
  border-spacing: 2px;
  font-size: 13px;
  table-layout: fixed;
}
caption {
  font-weight: 700;
  text-align: left;
}
table :is(td, th) {
  padding: 2px 0;
  border: 0;
  text-align: center;
}
tbody td {
  border-radius: 3px;
  background: var(--c-wash);
}
tbody .missed {
  background: var(--danger);
  color: var(--on-danger);
}
</style>
