<script lang="ts">
import type { Snippet } from 'svelte';
import Facts from '../../../drawing/Facts.svelte';
import Legend from '../../../drawing/Legend.svelte';
import { toPercent } from '../../../drawing/percent.ts';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import type { SimFrame } from './sim-view.ts';
import { type WriteCell, writeView } from './write-view.ts';

/**
 * A game has `moves` in place of the facts, and room for so many lanes from its start.
 */
interface Props extends StageProps {
  least?: number;
  moves?: Snippet;
}
const { frame, frames, scenario, least = 0, moves }: Props = $props();
const view = $derived(writeView(frame as SimFrame));

/** Room for the fullest frame, so that stepping moves nothing. */
const most = $derived.by(() => {
  let lanes = least;
  let cells = LEAST;
  for (const each of frames as readonly SimFrame[]) {
    const { lanes: drawn } = writeView(each);
    lanes = Math.max(lanes, drawn.length);
    for (const { cells: list } of drawn) cells = Math.max(cells, list.length);
  }
  return { lanes, cells };
});
/** A few entries would look lost any wider. */
const LEAST = 10;
const CELL = 30;
/** No picture is higher, however many lanes a run fills. */
const step = $derived(Math.min(46, Math.floor(334 / most.lanes)));
const height = $derived(Math.min(CELL, step - 6));
const unit = $derived(1 / most.cells);
/** Where an entry comes from: it is copied from lane to lane, at last to a table. */
const BEFORE: Readonly<Record<string, string>> = {
  memtable: 'log',
  immutable: 'memtable',
  log: '',
};
</script>

{#snippet entry(cell: WriteCell)}
  <g class="cell" class:touched={cell.touched} class:pending={cell.unacknowledged} class:found={cell.found}>
    <rect x="2" width={toPercent(unit * 0.94)} height={height - 6} y="3" rx="3" />
    <text class="key" x={toPercent(unit / 2)} y={height / 2 + 5} text-anchor="middle">{cell.key}</text>
    <text class="seq detail" x={toPercent(unit * 0.9)} y={height / 2 + 5} text-anchor="end">{cell.seq}</text>
    {#if cell.deleted}<rect class="grave" x="6" width={toPercent(unit * 0.8)} y={height - 7} height="2.500" />{/if}
  </g>
{/snippet}

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={most.lanes * step} hasLaneNames>
  {#snippet picture()}
    {#each view.lanes as lane, i (lane.id)}
      {@const y = i * step}
      <text data-shared-id="name {lane.id}" class="lane" x="-12" y={y + 13} text-anchor="end">{lane.name}</text>
      <text data-shared-id="note {lane.id}" class="small note" x="-12" y={y + 28} text-anchor="end">{lane.note}</text>
      <rect data-shared-id={lane.id} class="well" class:volatile={lane.volatile} class:visited={lane.visited !== null} width="100%" {y} {height} rx="4" />
      {#each lane.cells as cell, at (cell.id)}
        <SharedElement name={cell.id} from="{BEFORE[lane.id] ?? 'immutable'}-{cell.seq}" x={toPercent(at * unit)} {y}>{@render entry(cell)}</SharedElement>
      {/each}
      {#if lane.visited !== null}
        <SharedElement name="visit {lane.id}" x="97%" y={y + height / 2} isDelayed>
          <circle class="visit" r="10" />
          <text class="order" y="4.500" text-anchor="middle">{lane.visited}</text>
        </SharedElement>
      {/if}
    {/each}
    {#if view.crashed}
      <text class="lost" x="50%" y={step + height / 2 + 5} text-anchor="middle">lost in the crash; the log is still there</text>
    {/if}
  {/snippet}
  {#snippet panel()}
    {#if moves}{@render moves()}{:else}
    <Facts facts={view.facts} />
    <Legend colours={[['active', 'touched now'], ['calm', 'an entry: its key, and its sequence number'], ['danger', 'a delete']]} />
    {/if}
  {/snippet}
</Stage>

<style>
  .volatile {
    stroke: var(--edge);
    stroke-dasharray: 2 4;
  }
  .visited {
    fill: var(--accent-wash);
  }
  .cell rect:not(.grave) {
    fill: var(--calm);
  }
  .cell.pending rect:not(.grave) {
    fill: var(--active-wash);
    stroke: var(--active-line);
    stroke-dasharray: 4 3;
  }
  .cell.touched rect:not(.grave) {
    fill: var(--active);
    stroke: var(--active-line);
  }
  .cell.found rect:not(.grave) {
    fill: var(--fresh);
    stroke: var(--fresh-ink);
    stroke-width: 2;
  }
  .key {
    font: 700 15px var(--mono);
  }
  .seq {
    font: 12px var(--mono);
  }
  .touched text,
  .found text {
    fill: var(--on-active);
  }
  .found text {
    fill: var(--on-fresh);
  }
  .grave {
    fill: var(--danger);
  }
  .visit {
    fill: var(--accent);
  }
  .order {
    font-size: 13px;
    font-weight: 700;
    fill: var(--on-accent);
  }
  .lost {
    fill: var(--danger-ink);
    font-weight: 700;
  }
  @container (max-width: 559px) {
    .note,
    .seq {
      display: none;
    }
  }
</style>
