<script lang="ts">
import { formatRequest } from './engine.ts';
import { countIssued, getName, type LockState, listBlockers, PROGRAMS } from './model.ts';

/** The code of each transaction, with a mark on the line that waits or comes next. */
interface Props {
  locks: LockState;
}
const { locks }: Props = $props();
</script>

<ul>
  {#each PROGRAMS as program, transaction (transaction)}
    {const isWaiting = $derived(listBlockers(locks, transaction).length > 0)}
    {const current = $derived(countIssued(locks, transaction) - Number(isWaiting))}
    <li>
      <b>{getName(transaction)}</b>
      {#each [...program.map(formatRequest), 'commit'] as text, line (text)}
        {const isCurrent = $derived(line === current && locks.statuses[transaction] === 'open')}
        <span class={{ next: isCurrent && !isWaiting, waiting: isCurrent && isWaiting }}>
          {text}
        </span>
      {/each}
    </li>
  {/each}
</ul>

<style>
ul {
  margin: 6px 0;
  padding: 0;
}
li {
  display: grid;
  grid-template-columns: 32px repeat(3, 1fr);
  padding: 2px 0;
}
.next {
  font-weight: 700;
  text-decoration: underline;
}
.waiting {
  outline: 1px dashed;
  outline-offset: 1px;
  justify-self: start;
}
</style>
