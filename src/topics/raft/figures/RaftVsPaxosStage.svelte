<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Hat from '#drawing/Hat.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import type { raftVsPaxosEngine } from '../engine/raft-vs-paxos/engine.ts';
import Entry from './Entry.svelte';
import EntryLegend from './EntryLegend.svelte';
import { createSideViews } from './raft-vs-paxos-view.ts';

/** Two boards: a row for each machine, a column for each term. On a phone one is above the other. */
const stage = getStage<typeof raftVsPaxosEngine>();
const { frame, frames } = $derived(stage);
const sides = $derived(createSideViews(frames.slice(0, frame.index + 1)));
const terms = $derived(Array.from({ length: frame.state.config.terms }, (_, i) => i + 1));

describePicture(() =>
  Object.fromEntries(
    sides.map(({ title, column, status, rows }) => [
      status ? `${title}: ${status}` : title,
      [
        ['Server', `Current ${column}`, 'Entries'],
        ...rows.map(({ name, crashed, currentTerm, leaderTerm, entries }) => [
          `${name}${crashed ? ', crashed' : leaderTerm ? ', leader' : ''}`,
          currentTerm,
          entries
            .map(
              ({ entry, state, isCommitted }) =>
                `${entry.text || 'entry'} of ${column} ${entry.term}${state === 'lost' ? ', lost' : isCommitted ? ', committed' : ''}`,
            )
            .join('; ') || 'none',
        ]),
      ],
    ]),
  ),
);
</script>

<div class="both" style:--terms={terms.length}>
  <Stage height={242}>
    {#snippet picture()}
      {#each sides as { id, title, column, status, rows } (id)}
        <g class={id}>
          <text class="title" y="16">{title}</text>
          <text
            class="status"
            data-shared-id="status {id}"
            data-motion-phase="2"
            y="16"
            text-anchor="end"
          >
            {status}
          </text>
          <g class="numbers">
            <text class="small">{column}</text>
            {#each terms as term (term)}<text
                class="column strong mono"
                style:--term={term}
                text-anchor="middle"
              >
                {term}
              </text>{/each}
          </g>
          {#each rows as { server, name, crashed, currentTerm } (server)}
            <g class="row" style:--at={server}>
              <text class="name" y="6">{name}</text>
              <g class="head">
                <Machine isHeadOnly width={34} isSilent={crashed} gaze={[0.8, 0]} />
              </g>
              {#each terms as term (term)}
                <rect
                  class={['cell', { shut: term < currentTerm }]}
                  data-shared-id="{id} cell {server} {term}"
                  data-motion-phase="2"
                  style:--term={term}
                  rx="3"
                />
              {/each}
              {#if currentTerm > 0}<rect
                  class="wall"
                  data-shared-id="{id} wall {server}"
                  data-motion-phase="2"
                  style:--term={currentTerm}
                  width="7"
                />{/if}
            </g>
          {/each}
          {#each rows as { server, leaderTerm, entries } (server)}
            <g class="row" style:--at={server}>
              {#each entries as { name, from, entry, state, isCommitted } (name)}
                <g class="column" style:--term={entry.term}>
                  <g class="piece"><Entry {entry} {name} {from} {state} {isCommitted} /></g>
                </g>
              {/each}
              {#if leaderTerm}
                <g class="column" style:--term={leaderTerm}>
                  <g class="piece">
                    <g
                      data-shared-id="{id} hat"
                      transform="translate(0 {entries.some(({ entry }) => entry.term === leaderTerm)
                        ? -15
                        : 2})"
                    >
                      <Hat width={48} />
                    </g>
                  </g>
                </g>
              {/if}
            </g>
          {/each}
        </g>
      {/each}
    {/snippet}
    {#snippet legend()}
      <EntryLegend numberName="term or ballot">
        <LegendItem meaning="rejects lower terms or ballots" width={6}>
          <rect class="bar" x="-2.5" y="-8" width="5" height="16" />
        </LegendItem>
      </EntryLegend>
    {/snippet}
  </Stage>
</div>

<style>
.both {
  /* Width of each board, then its shares for the machines and for each term’s column. */
  --wide: 48cqw;
  --heads: calc(var(--wide) * 0.16);
  --pitch: calc((var(--wide) - var(--heads)) / var(--terms));
  --row: 64px;
  --top: 46px;
  --fit: 1;
}
.paxos {
  transform: translateX(52cqw);
}
.title {
  font-size: 18px;
  font-weight: 700;
}
.status {
  font-weight: 650;
  transform: translateX(var(--wide));
}
.numbers {
  transform: translateY(calc(var(--top) - 7px));
}
.row {
  transform: translateY(calc(var(--top) + var(--row) * (var(--at) + 0.5)));
}
.column {
  transform: translateX(calc(var(--heads) + var(--pitch) * (var(--term) - 0.52)));
}
.name {
  font-size: 16px;
  font-weight: 700;
}
.head {
  transform: translateX(38px) scale(var(--fit));
}
.piece {
  transform: translateY(calc(7px * var(--fit))) scale(var(--fit));
}
.piece :global(.saved .top) {
  stroke: var(--ink);
}
.cell,
.wall {
  x: calc(var(--heads) + var(--pitch) * (var(--term) - 1));
  y: calc(var(--row) / -2 + 2px);
  height: calc(var(--row) - 4px);
}
.bar {
  fill: var(--wall);
}
.wall {
  transform: translateX(-6px);
}
/* In the dark a card and a well are too close to each other. */
.cell {
  width: calc(var(--pitch) * 0.96);
  fill: light-dark(var(--card), var(--paper));
}
.cell.shut {
  fill: var(--tint);
  stroke: light-dark(transparent, var(--rule));
}
@container (max-width: 879px) {
  .both {
    --wide: 100cqw;
    --row: 39px;
    --top: 42px;
    --fit: 0.72;
  }
  .paxos {
    transform: translateY(175px);
  }
  .title,
  .status {
    translate: 0 -3px;
  }
  .piece {
    transform: translateY(2px) scale(var(--fit));
  }
  .both {
    --picture-height: 334px;
  }
}
@container (max-width: 339px) {
  .both {
    --heads: 52px;
    --fit: 0.62;
  }
}
</style>
