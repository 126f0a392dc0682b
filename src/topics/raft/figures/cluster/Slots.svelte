<script lang="ts">
import type { Quorum } from './cluster-view.ts';
import { getTermStyle } from './term-colour.ts';

/** A slot for each server that a majority needs. */
interface Props {
  quorums: readonly Quorum[];
  label?: string;
  /** A `row` or a `column` of slots has its label below it, and an `inline` row before it. */
  form?: 'row' | 'inline' | 'column';
}
const { quorums, label, form = 'row' }: Props = $props();
</script>

<div class="quorums {quorums.length > 1 ? 'row' : form}">
  {#each quorums as { names, size, term }, i (i)}
    <div class="slots" style={getTermStyle(term)}>
      {#each { length: size }, slot}<b class={{ filled: names[slot] }}>{names[slot]}</b>{/each}
      {#if quorums.length > 1}<i>{i === 0 ? 'old' : 'new'}</i>{/if}
    </div>
  {/each}
  {label}
</div>

<style>
.quorums {
  display: grid;
  justify-items: center;
  font-size: max(12px, var(--min-font, 0px));
  font-weight: 700;
  line-height: 1.2;
}
.inline {
  display: flex;
  flex-direction: row-reverse;
  align-items: center;
  gap: 4px;
}
.slots {
  position: relative;
  display: flex;
}
.column .slots {
  flex-direction: column;
}
i {
  position: absolute;
  left: calc(100% + 3px);
  font-style: normal;
}
b {
  display: grid;
  place-content: center;
  min-width: var(--slot-width, 1.4em);
  height: 1.4em;
  border: 1px dashed var(--edge);
  border-radius: 0.7em;
  background: var(--card);
}
.filled {
  border: 0;
  background: var(--term);
  color: var(--paper);
}
</style>
