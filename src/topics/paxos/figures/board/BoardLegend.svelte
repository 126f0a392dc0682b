<script lang="ts" module>
interface Mark {
  readonly meaning: string;
  readonly shortMeaning?: string;
  /** Selector of the mark in the picture. */
  readonly drawnAs: string;
}

const MARKS = {
  piece: { meaning: 'accepted value', shortMeaning: 'accepted', drawnAs: '.accepted:not(.hollow)' },
  wall: { meaning: 'promise', drawnAs: '.wall' },
  closed: { meaning: 'closed by a promise', shortMeaning: 'closed', drawnAs: '.closed' },
  chosen: {
    meaning: 'quorum that chose',
    shortMeaning: 'chose',
    drawnAs: '[data-ring=chosen]',
  },
  promised: {
    meaning: 'promised this ballot',
    shortMeaning: 'promised',
    drawnAs: '[data-ring=promised]',
  },
  conflict: { meaning: 'second value', drawnAs: '[data-ring=conflict]' },
  broken: { meaning: 'broken promise', shortMeaning: 'broken', drawnAs: '.broken' },
  forgotten: { meaning: 'forgotten', drawnAs: '.accepted.hollow' },
} as const satisfies Record<string, Mark>;

export type BoardMark = keyof typeof MARKS;
</script>

<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Value from '#drawing/Value.svelte';
import { getValueColour } from '../colours.ts';
import { labelPieces } from '../labels.ts';

interface Props {
  marks: readonly BoardMark[];
  /** A reader's names of the values. Those that a piece abbreviates get an entry. */
  values?: readonly string[] | undefined;
}
const { marks, values = [] }: Props = $props();
const abbreviated = $derived(
  labelPieces(values).flatMap((label, value) =>
    label !== values[value] && values[value] !== getValueColour(value) ? [value] : [],
  ),
);
/** The first value has the sample piece's colour, so the two share an entry. */
const isPieceNamed = $derived(abbreviated.includes(0) && marks.includes('piece'));
</script>

<div class="board-legend">
  <Legend>
    {#each marks.filter((mark) => mark !== 'piece' || !isPieceNamed) as mark (mark)}
      <LegendItem {...MARKS[mark]} width={mark === 'wall' ? 6 : 16}>
        {#if mark === 'piece' || mark === 'forgotten'}
          <Value colour="green" size={14} text="" state={mark === 'piece' ? 'held' : 'open'} />
        {:else if mark === 'wall'}
          <rect class="promise" x="-3" y="-8" width="6" height="16" rx="2" />
          <g class="with-number">
            <rect class="promise" x="-6" y="-8" width="12" height="16" rx="3" /><text y="4">n</text>
          </g>
        {:else if mark === 'closed'}
          <rect x="-7" y="-7" width="14" height="14" rx="2" />
          <path d="m-7 0 7-7M-7 7 7-7M0 7l7-7" />
        {:else if mark === 'broken'}
          <path class="broken" d="M1-7-2-2M-2 2 1 7" />
        {:else}
          <circle class={mark} r="7" />
        {/if}
      </LegendItem>
    {/each}
    {#each abbreviated as value (value)}
      {const colour = $derived(getValueColour(value))}
      <LegendItem
        meaning="{isPieceNamed ? 'accepted ' : ''}{values[value]}"
        drawnAs=".piece .{colour}"
        width={16}
      >
        <Value {colour} size={14} text="" />
      </LegendItem>
    {/each}
  </Legend>
</div>

<style>
.board-legend :global(ul) {
  gap: 1px 12px;
  font-size: 13px;
}
.board-legend :global(ul > li) {
  gap: 5px;
}
rect {
  fill: var(--card);
}
.promise {
  fill: var(--wall);
}
/* Among narrow or folded ballots, a wall has the number of its ballot. */
.with-number {
  display: none;

  text {
    fill: var(--paper);
    font-size: 12px;
    text-anchor: middle;
  }
}
:global(.figure:has(.wall.numbered)) .with-number {
  display: inline;
}
path {
  stroke: var(--edge);
}
circle {
  fill: none;
  stroke: var(--fresh);
  stroke-width: 2;
}
.broken {
  stroke: var(--danger);
  stroke-width: 3;
}
.conflict {
  stroke: var(--danger);
}
.promised {
  stroke: var(--b);
  stroke-width: 1.5;
  stroke-dasharray: 3 2;
}
/* A game needs the room for its buttons. */
@media (max-width: 600px) {
  :global(.game .legend):has(> .board-legend) {
    display: none;
  }
}
</style>
