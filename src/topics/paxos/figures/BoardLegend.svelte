<script lang="ts" module>
const MEANINGS = {
  leader: 'leader',
  vote: 'vote',
  possible: 'possible vote',
  promise: 'promise',
  closed: 'closed',
  unknown: 'unknown',
  legal: 'legal move',
  useful: 'quickest win',
  changed: 'last move',
  chosen: 'quorum that has won',
} as const;
export type BoardMark = keyof typeof MEANINGS;
</script>

<script lang="ts">
import type { Snippet } from 'svelte';
import Hat from '#drawing/Hat.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Value from '#drawing/Value.svelte';

/** Legend of the marks that the Paxos boards share. `children` are further entries. */
const { marks, children }: { marks: readonly BoardMark[]; children?: Snippet } = $props();
</script>

<Legend>
  {@render children?.()}
  {#each marks as mark (mark)}
    <LegendItem meaning={MEANINGS[mark]} width={mark === 'promise' ? 6 : 16}>
      {#if mark === 'leader'}
        <g transform="translate(0 4)"><Hat width={18} /></g>
      {:else if mark === 'vote' || mark === 'possible'}
        <Value colour="blue" size={14} text="" state={mark === 'vote' ? 'held' : 'open'} />
      {:else if mark === 'promise'}
        <rect class="wall" x="-2.5" y="-8" width="5" height="16" />
      {:else}
        <rect class={mark} x="-7" y="-7" width="14" height="14" rx="2" />
      {/if}
    </LegendItem>
  {/each}
</Legend>

<style>
rect {
  fill: light-dark(var(--card), var(--paper));
}
.wall {
  fill: var(--wall);
}
.closed {
  fill: light-dark(var(--well), var(--board));
  stroke: var(--edge);
  stroke-width: 0.5;
}
.unknown {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 3;
}
.legal,
.useful {
  stroke: var(--accent);
}
.changed {
  stroke: var(--active-line);
}
.chosen {
  stroke: var(--ink);
}
.useful,
.changed,
.chosen {
  stroke-width: 2.5;
}
</style>
