<script lang="ts">
import Stage from '#drawing/Stage.svelte';
import Switch from '#drawing/Switch.svelte';
import type { StageProps } from '#player/stage.ts';
import { type Call, formatCall } from '../engine/calls.ts';
import { FILE_SYSTEM_IDS, FILE_SYSTEMS } from '../engine/file-systems.ts';
import { findHarmfulCall } from '../engine/remedies.ts';
import { describeWorst, getRemedies, getShown, type yoursEngine } from '../engine/yours.ts';
import DiskTiles from './DiskTiles.svelte';
import RemedyTable from './RemedyTable.svelte';
import { createGrid } from './tiles.ts';

const { frame, controller }: StageProps<typeof yoursEngine> = $props();
const yours = $derived(frame.state);
const { save, analysis } = $derived(getShown(yours));
const cause = $derived(yours.isCut ? findHarmfulCall(save, analysis, yours.fileSystem) : -1);

const HEIGHT = 124;
const grid = $derived(createGrid(analysis.outcomes.length, HEIGHT));
/** Flat tiles before the cut; their number is independent of the result. */
const FLAT_TILES = Array.from({ length: 10 }, (_, i) => ({
  content: `${i}`,
  verdict: 'old' as const,
  states: [],
}));

const formatShort = (call: Call): string => formatCall(call).replaceAll(/[^(, ]*\//g, '');
</script>

<div class="yours">
  <div class="program">
    <ol aria-label="Calls">
      {#each save.calls as call, i (i)}
        <li
          class:cause={i === cause}
          class:added={call[0] !== 'ack' && !yours.config.calls.includes(call)}
        >
          {formatShort(call)}
        </li>
      {/each}
    </ol>
    {#if controller}
      <span class="by-hand later">
        <Switch
          label="File system"
          isLabelHidden
          options={FILE_SYSTEM_IDS.map((id) => [id, FILE_SYSTEMS[id].label] as const)}
          value={yours.fileSystem}
          onchange={(id) => id !== yours.fileSystem && controller.act({ type: 'file-system', id })}
        />
      </span>
    {/if}
  </div>
  <div class="board">
    <p class="worst">{yours.isCut ? describeWorst(save, analysis) : 'What can a cut leave?'}</p>
    <Stage height={HEIGHT}>
      {#snippet picture()}
        {#if yours.isCut}<DiskTiles outcomes={analysis.outcomes} {grid} />{:else}<DiskTiles
            outcomes={FLAT_TILES}
            grid={createGrid(FLAT_TILES.length, HEIGHT)}
          />{/if}
      {/snippet}
    </Stage>
    <RemedyTable
      remedies={yours.isCut ? getRemedies(yours) : []}
      selected={yours.remedy}
      onselect={controller &&
        ((id) => controller.act({ type: 'remedy', id: id === yours.remedy ? null : id }))}
    />
  </div>
</div>

<style>
.yours {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 4px 26px;
}
.program {
  display: flex;
  justify-content: space-between;
  gap: 6px;
  height: 64px;
}
ol {
  overflow: auto;
  flex: 1;
  margin: 0;
  padding: 0;
  font: 12px / 16px var(--mono);
  list-style: none;
  overflow-wrap: anywhere;
}
li {
  display: inline-block;
  margin: 0 1ch 0 0;
}
.cause {
  color: var(--danger-ink);
  font-weight: 700;
  text-decoration: underline;
}
.added {
  font-weight: 700;
}
.added::before {
  content: '+ ';
}
.later {
  flex: none;
  font-size: 13px;
}
:global(html[data-js]:not([data-controls]) .inviting) .later {
  visibility: hidden;
}
:global([data-min-font]) .later {
  display: none;
}
.board {
  container-type: inline-size;
}
/* Low tiles have room for their count only below small pages. */
.board :global(svg svg g.pages) {
  scale: 0.62;
}
.worst {
  margin: 0 0 8px;
  font-size: 20px;
  font-weight: 750;
  line-height: 26px;
}
@container (width >= 700px) {
  .yours {
    grid-template-columns: 260px minmax(0, 1fr);
  }
  .program {
    flex-direction: column;
    height: 0;
    min-height: 100%;
  }
  ol {
    padding: 10px 14px;
    border: 1px solid var(--edge);
    border-radius: 6px;
    background: var(--card);
    font: 15px / 1.7 var(--mono);
  }
  li {
    display: block;
  }
  .later {
    font-size: 15px;
  }
  .worst {
    font-size: 26px;
  }
}
</style>
