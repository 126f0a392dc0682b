<script lang="ts">
import Hat from '#drawing/Hat.svelte';
import { type Comparison, isLeading, type ServerView } from './cluster-view.ts';
import { getTermStyle } from './term-colour.ts';

/** One server's row in the grid of `Logs`. */
interface Props {
  server: ServerView;
  /** The server as it is drawn until the step's message has arrived. */
  held: ServerView;
  row: number;
  indexes: readonly number[];
  isActing: boolean;
  isHighlighted: boolean;
  comparison: Comparison | null;
}
const { server, held, row, indexes, isActing, isHighlighted, comparison }: Props = $props();
const { name, log, matchIndex, nextIndex } = $derived(server);
const { commit, votedFor } = $derived(held);
/** Returns the position of the edge after a log index. */
const getEdge = (index: number): string =>
  `${(100 * Math.max(0, Math.min(indexes.length, index - indexes[0]! + 1))) / indexes.length}%`;
const isCompared = (index: number): boolean =>
  comparison?.cells.some(([each, at]) => each === row && at === index) ?? false;
</script>

<div class="row" class:crashed={held.role === 'Crashed'} data-name="log-{name}">
  <b class="owner" class:acting={isHighlighted}>
    {#if isLeading(held)}<svg viewBox="-9 -8 18 10"><Hat width={17} /></svg>{/if}{name}
  </b>
  <div class="cells">
    {#each indexes as index (index)}
      {@const entry = log[index - 1]}
      <div class="cell" class:compared={isCompared(index)} class:fails={!comparison?.hasPassed}>
        {#each entry ? [entry] : [] as { id, term, command } (id)}
          <div
            class="entry"
            class:committed={index <= commit}
            style={getTermStyle(term)}
            data-shared-id="entry {id} {row}"
            data-from={isActing ? `server ${row}` : undefined}
            data-enter="second"
            data-to="truncated {id}"
            data-exit="second"
          >
            <b class="command">{command}</b>
            <div class="long">term {term}</div>
            <div class="short">t{term}</div>
          </div>
        {/each}
      </div>
    {/each}
    {#if matchIndex !== undefined}
      {@render pointer('match', matchIndex)}
      {#if nextIndex !== undefined && nextIndex > matchIndex + 1}
        {@render pointer('next', nextIndex - 0.5)}
      {/if}
    {/if}
  </div>
  <div class="value">
    {#if votedFor}
      <b class="vote" style={getTermStyle(held.term)}>
        {votedFor}
      </b>
    {/if}
  </div>
  <b class="value extra">{held.members ?? held.applied}</b>
</div>

{#snippet pointer(kind: 'match' | 'next', index: number)}
  <div class="anchor" style:left={getEdge(index)}>
    <div class="pointer {kind}" data-shared-id="{kind} {name}" data-motion-phase="2">
      <svg viewBox="0 0 12 9"><path d="M6 1l5 7H1z" /></svg>
    </div>
  </div>
{/snippet}

<style>
.row {
  display: grid;
  grid-template-columns: var(--log-columns);
  align-items: center;
  height: var(--log-row);
}
.owner {
  position: relative;
  width: 1.55em;
  border-radius: 3px;
  background: var(--tile);
  color: var(--eye);
  line-height: 1.4;
  text-align: center;

  & svg {
    position: absolute;
    top: -7px;
    left: calc(50% - 9px);
    width: 18px;
    height: 10px;
  }
}
.acting {
  background: var(--active);
  color: var(--on-active);
}
.crashed .owner {
  background: var(--tint);
  color: var(--soft);
}
.cells {
  position: relative;
  display: flex;
  height: calc(var(--log-row) - var(--log-gap));
}
.cell {
  flex: 1 1 0;
  min-width: 0;
  margin-inline: 2px;
  border-radius: 4px;
  background: color-mix(in oklab, var(--ink) 7%, var(--card));
}
.compared {
  outline: 2.5px solid var(--ink);
  outline-offset: 1px;

  &.fails {
    outline-color: var(--danger);
  }
}
.entry {
  position: relative;
  display: flex;
  flex-direction: column;
  align-items: center;
  justify-content: center;
  height: 100%;
  border: 1.5px dashed var(--term);
  border-radius: 4px;
  background: var(--term-wash);
  line-height: 1.1;
  white-space: nowrap;
}
.committed {
  border-style: solid;
  background: var(--term);
  color: var(--paper);
}
.short {
  display: none;
}
.anchor {
  position: absolute;
  top: calc(100% - 4px);
  margin-left: -6px;
}
.pointer svg {
  display: block;
  width: 12px;
  height: 9px;
  fill: var(--ink);
  stroke: var(--ink);
  stroke-width: 1.2;
}
.next svg {
  fill: var(--card);
}
.value {
  justify-self: center;
}
.extra {
  display: var(--extra, none);
}
.vote {
  display: block;
  min-width: 1.5em;
  border-radius: 0.75em;
  background: var(--term);
  color: var(--paper);
  line-height: 1.5;
  text-align: center;
}
@container (width < 600px) {
  .entry {
    flex-direction: row;
    gap: 3px;
  }
  .long {
    display: none;
  }
  .short {
    display: block;
  }
}
</style>
