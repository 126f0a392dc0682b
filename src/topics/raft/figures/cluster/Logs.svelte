<script lang="ts">
import { type ClusterView, MAX_TRUNCATED } from './cluster-view.ts';
import LogRow from './LogRow.svelte';
import { listColumns } from './log-columns.ts';
import Slots from './Slots.svelte';

/** The logs, aligned by index, with the leader's count of copies and the truncated entries. */
interface Props extends Pick<ClusterView, 'confirmations'> {
  view: ClusterView;
  /** The previous frame's view until the step's message has arrived, and then `view`. */
  held: ClusterView;
}
const { view, held, confirmations }: Props = $props();
const { servers, acting, truncation, splitTerm } = $derived(view);
const columns = $derived(listColumns(view));
const isDense = $derived(columns.length > 5);
const countingLeader = $derived(confirmations.size > 0 && held.countingLeader);
/** Column after the leader's counts, which has their label. */
const labelColumn = $derived(columns.findLastIndex(({ last }) => confirmations.has(last)) + 1);
const hasMembers = $derived(servers[0]!.members !== undefined);

/** Counts the copies of the entry at an index, unless the logs disagree there. */
function describeCopies(index: number): string {
  const ids = held.servers.flatMap(({ log }) => log[index - 1]?.id ?? []);
  if (new Set(ids).size > 1) return isDense ? '≠' : 'differ';
  return ids.length > 0 && !isDense ? `${ids.length} of ${servers.length}` : '';
}
</script>

<div
  class={['logs', { members: hasMembers, applied: servers[0]!.applied !== undefined }]}
  aria-hidden="true"
>
  <div class="line head">
    <b>Log</b>
    <div class="columns">
      {#each columns as { first, last } (first)}<div>
          <span>
            {#if !isDense && (first === 1 || columns.length < 5)}<span
                class={{ repeated: first > 1 }}
              >
                index
              </span>{/if}
            {first === last ? first : '…'}
          </span>
        </div>{/each}
    </div>
    <div>Vote</div>
    <div class="extra">{hasMembers ? 'Members' : 'State'}</div>
  </div>
  {#each servers as server, row (row)}
    <LogRow
      {server}
      {row}
      {columns}
      {isDense}
      held={held.servers[row] ?? server}
      comparison={held.comparison}
      isActing={row === acting}
      isHighlighted={row === held.acting}
    />
  {/each}
  <div class={['line', { joint: view.isJoint, covered: truncation || splitTerm }]}>
    <div class="columns">
      {#each columns as { first, last }, column (first)}
        {const quorums = $derived(confirmations.get(first))}
        <div>
          {#if countingLeader && column === labelColumn}
            <div class="counting">{countingLeader} knows</div>
          {:else if first < last}{confirmations.has(last) ? '…' : ''}
          {:else if quorums && isDense}<b>{quorums[0]!.names.length}×</b>
          {:else if quorums}<Slots {quorums} />
          {:else if !countingLeader}{describeCopies(first)}{/if}
        </div>
      {/each}
    </div>
    {#if countingLeader && labelColumn === columns.length}<div class="counting">
        {countingLeader} knows
      </div>{/if}
  </div>
  <div class="news" data-name="news">
    {#if splitTerm}
      <b data-shared-id="split vote">Split vote: no leader in term {splitTerm}</b>
    {:else if truncation}
      {#if truncation.entries.length > MAX_TRUNCATED}<b>…</b>{/if}
      {#each truncation.entries.slice(-MAX_TRUNCATED) as { id, command } (id)}
        <b class="truncated" data-shared-id="truncated {id}">{command}</b>
      {/each}
      <b data-shared-id="truncation">
        truncated on {truncation.servers.map((each) => servers[each]!.name).join(', ')}
      </b>
    {:else if countingLeader}
      <div class="footnote">copies that <b>{countingLeader}</b> knows of</div>
    {/if}
  </div>
</div>

<style>
.logs {
  --log-columns: 2em minmax(0, 1fr) 2.6em;
  --log-gap: 6px;
  --line: 1.6em;
  padding: 4px 4px 4px 8px;
  border-radius: 6px;
  background: var(--card);
  white-space: nowrap;
}
.members {
  --log-columns: 2em minmax(0, 1fr) 2.6em 4.6em;
  --extra: block;
}
.line {
  display: grid;
  grid-template-columns: var(--log-columns);
  align-items: center;
  height: var(--line);
  color: var(--soft);
  line-height: 1.2;
  text-align: center;

  & > b {
    color: var(--ink);
    text-align: left;
  }
}
.footnote {
  margin-inline: auto;
  color: var(--ink);
}
/* The short form of the footnote, where that has no line. */
.counting {
  justify-self: start;
  color: var(--ink);
}
.line > .counting {
  grid-column: 3 / -1;
  line-height: 0.75;
  white-space: normal;
  overflow-wrap: normal;
}
.joint {
  height: 3em;
}
.columns {
  display: flex;
  grid-column: 2;
  align-items: center;

  & > div {
    display: grid;
    flex: 1 1 0;
    grid-template-columns: minmax(0, 1fr);
    justify-items: center;
    min-width: 0;
  }
}
/* The columns of a slide are narrow for its text. */
:global([data-min-font]) .columns {
  & .repeated {
    display: none;
  }
  &:has(> :nth-child(4)) {
    --slot-width: 1.05em;
  }
  &:has(> :nth-child(5)) {
    --slot-width: 0.85em;
  }
}
.extra {
  display: var(--extra, none);
}
.news {
  display: flex;
  align-items: center;
  gap: 4px;
  height: var(--line);
  color: var(--danger-ink);
  line-height: 1.2;

  & b {
    white-space: nowrap;
  }
}
.truncated {
  display: block;
  padding: 0 6px;
  border: 1.5px dashed var(--danger);
  border-radius: 4px;
}
@container (width >= 600px) {
  .line:not(.covered) .counting {
    display: none;
  }
}
@container (width >= 900px) {
  .applied:not(:global([data-min-font] *)) {
    --log-columns: 2em minmax(0, 1fr) 2.6em 3em;
    --extra: block;
  }
}
/* The news take the place of the copies. */
@container (width < 600px) {
  .logs {
    --log-gap: 3px;
    --line: 1.5em;
    padding-block: 1px;
  }
  .news {
    margin-top: calc(-1 * var(--line));
  }
  .footnote {
    display: none;
  }
  .covered {
    visibility: hidden;
  }
}
</style>
