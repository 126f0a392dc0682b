<script lang="ts">
import { type CartState, REPLICA_NAMES } from './engine.ts';

/** Compares two vectors counter by counter: a pair of siblings, or else the replicas' versions. */
interface Props {
  carts: CartState;
}
const { carts }: Props = $props();
const siblings = $derived(carts.versions.find(({ length }) => length > 1));
const pair = $derived(siblings ?? carts.versions.flat());
</script>

<table>
  <thead>
    <tr><td></td><th scope="col">writes at A</th><th scope="col">writes at B</th></tr>
  </thead>
  <tbody>
    {#each pair as { vector }, row (row)}
      <tr>
        <th scope="row">{siblings ? `Sibling ${row + 1}` : `${REPLICA_NAMES[row]}’s version`}</th>
        {#each vector as count, i (i)}
          {const isAhead = $derived(count > pair[1 - row]!.vector[i]!)}
          <td class={{ ahead: isAhead }}>{count}{isAhead ? ', ahead' : ''}</td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
table {
  margin-top: 6px;
  font-size: 13.5px;
  table-layout: fixed;
}
td,
thead th {
  padding: 3px 4px;
  text-align: center;
}
thead td {
  border: 0;
}
.ahead {
  background: var(--active-wash);
  font-weight: 700;
}
</style>
