<script lang="ts">
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import type { NodeState } from './node-states.ts';

/** State of each node: a row beside the diagram, and a column below it. */
interface Props {
  nodes: readonly NodeState[];
  /** States in the previous frame. A node that differs is highlighted. */
  previous: readonly NodeState[];
}
const { nodes, previous }: Props = $props();

provideFacts(() =>
  nodes.map(({ name, status }, i) => ({
    name,
    value: status,
    isCurrent: status !== previous[i]!.status,
  })),
);
</script>

<table>
  <thead><tr><th scope="col">Node</th><th scope="col" colspan="2">State</th></tr></thead>
  <tbody>
    {#each nodes as { name, status, detail, isFailure }, i (name)}
      <tr
        class={{
          changed: !isFailure && (status !== previous[i]!.status || detail !== previous[i]!.detail),
        }}
      >
        <th scope="row">{name}</th>
        <td class={['status', { failure: isFailure }]}>{status}</td>
        <td>{detail}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
table {
  font-size: 13.5px;
  white-space: nowrap;
}
tbody th {
  border-top: 1px solid var(--rule);
  color: var(--ink);
  font-weight: 700;
}
.status {
  width: 33%;
}
.changed {
  background: var(--active-wash);
}
.failure {
  color: var(--danger-ink);
  font-weight: 700;
}
/* Only the column beside the diagram is narrower. */
@container (min-width: 258px) {
  thead {
    display: none;
  }
  tbody {
    display: grid;
    grid-template-columns: 1.4fr 1fr 1fr 1fr;
    margin: -4px -8px;
  }
  tr {
    display: grid;
    justify-items: center;
    border-radius: 3px;
  }
  tbody :is(th, td),
  .status {
    width: auto;
    padding: 0;
    border: 0;
  }
}
</style>
