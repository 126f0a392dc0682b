<script lang="ts">
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import { type FastState, getLeader, tallyReports } from './engine.ts';
import { memberName, valueName } from './names.ts';

/** Earlier votes that a classic ballot's leader knows of, and the values that may be chosen. */
const { paxos, ballot }: { paxos: FastState; ballot: number } = $props();
const { reportedBallot, needed, reporters, nonResponders } = $derived(tallyReports(paxos, ballot));

provideFacts(() => [
  ...reporters.map(({ length }, value) => ({
    name: `Votes for ${valueName(value)}`,
    value: `${length}`,
  })),
  { name: 'Unknown', value: `${nonResponders.length}` },
]);
</script>

<table>
  <caption>
    What {memberName(getLeader(paxos, ballot))} knows of the votes in ballot {reportedBallot}
  </caption>
  <thead>
    <tr>
      {#each ['Value', 'Reported', 'Unknown', `${needed} votes?`] as heading (heading)}
        <th scope="col">{heading}</th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each reporters as { length: count }, value (value)}
      {const isPossible = $derived(count + nonResponders.length >= needed)}
      <tr class={{ possible: isPossible && count > 0 }}>
        <th scope="row">{valueName(value)}</th>
        <td>{count}</td>
        <td>{nonResponders.length}</td>
        <td>{count >= needed ? 'yes' : isPossible ? 'possible' : 'no'}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
table {
  margin: 6px 0 0;
  table-layout: fixed;
  white-space: nowrap;
}
caption {
  font-weight: 700;
  text-align: left;
}
th,
td {
  padding: 1px 2px;
  font-size: 13px;
}
tbody th {
  border-top: 1px solid var(--rule);
  color: var(--ink);
}
.possible {
  background: var(--active-wash);
}
</style>
