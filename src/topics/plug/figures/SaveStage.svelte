<script lang="ts">
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import Switch from '#drawing/Switch.svelte';
import type { StageProps } from '#player/stage.ts';
import { describeOp } from '../engine/captions.ts';
import { FILE_SYSTEM_IDS, FILE_SYSTEMS } from '../engine/file-systems.ts';
import type { saveEngine } from '../engine/save.ts';
import { getAnalysis, getPersistence } from '../engine/save-state.ts';
import { describeContent } from '../engine/verdict.ts';
import CallList from './CallList.svelte';
import Desk from './Desk.svelte';
import DiskTiles from './DiskTiles.svelte';
import PagesLegend from './PagesLegend.svelte';
import Shelves from './Shelves.svelte';
import { createGrid, getTileBox } from './tiles.ts';

const { frame, scenario, controller }: StageProps<typeof saveEngine> = $props();
const save = $derived(frame.state);
const analysis = $derived(getAnalysis(save));
const isListed = $derived(save.phase === 'listed');

const HEIGHT = 232;
/** Outcomes of any disk, so that each tile keeps its place on every file system. */
const outcomes = $derived(
  getAnalysis({ ...save, fileSystem: 'promise' }).outcomes.map(
    (any) =>
      analysis.outcomes.find(({ content }) => content === any.content) ?? { ...any, states: [] },
  ),
);
const grid = $derived(createGrid(outcomes.length, HEIGHT));

let selectedContent = $state<string | null>();
const selected = $derived(
  isListed ? analysis.outcomes.find(({ content }) => content === selectedContent) : undefined,
);
/** One cut that leaves the selected tile: the latest. */
const witness = $derived(selected?.states.toSorted((a, b) => b.callCount - a.callCount)[0]);

const note = $derived.by(() => {
  if (!isListed) return 'After the cut, point at a disk to see what had arrived.';
  if (!selected || !witness) return 'Point at a disk to see what had arrived.';
  const arrived = witness.persistence.flatMap((extent, op) =>
    extent === 'none' ? [] : [describeOp(analysis.execution, op, extent)],
  );
  const finding = describeContent(selected);
  const cause =
    arrived.every((_, op) => witness.persistence[op] === 'whole') &&
    arrived.length === analysis.execution.ops.length
      ? 'everything'
      : arrived.join(', ') || 'nothing';
  return `${finding[0]!.toUpperCase()}${finding.slice(1)}. Arrived: ${cause}.`;
});
</script>

<Desk height={HEIGHT}>
  {#snippet program()}
    <CallList
      execution={analysis.execution}
      callCount={witness?.callCount ?? (isListed ? Infinity : save.callCount)}
      persistence={isListed ? (witness?.persistence ?? null) : getPersistence(save)}
      current={save.phase === 'running' ? save.callCount - 1 : undefined}
      otherProcessFrom={save.config.otherProcessFrom}
    />
  {/snippet}
  <Stage height={HEIGHT} panel={controller && panel} panelPlace="below" isPanelBrief>
    {#snippet picture()}
      <Shelves state={save} height={HEIGHT} />
      {#if isListed}<DiskTiles
          {outcomes}
          rowCount={2}
          {grid}
          selected={selected?.content}
          from="disk shelf"
        />{/if}
    {/snippet}
    {#snippet overlay()}
      <div>
        {#each isListed && controller ? outcomes : [] as outcome, i (outcome.content)}
          {@const { x, y, width, height } = getTileBox(grid, i)}
          {@const select = () => (selectedContent = outcome.content)}
          {#if outcome.states.length > 0}
            <button
              type="button"
              aria-label="Disk {i + 1}: {describeContent(outcome)}"
              style:left={x}
              style:top="{y}px"
              style:width
              style:height="{height}px"
              onpointerenter={select}
              onfocus={select}
              onclick={select}
            ></button>
          {/if}
        {/each}
      </div>
    {/snippet}
    {#snippet legend()}
      <PagesLegend>
        <LegendItem meaning="a call’s piece in memory" width={12}>
          <rect x="-5" y="-5" width="10" height="10" rx="2" />
        </LegendItem>
        <LegendItem meaning="on the disk" width={12}>
          <rect class="durable" x="-5" y="-5" width="10" height="10" rx="2" />
        </LegendItem>
      </PagesLegend>
    {/snippet}
  </Stage>
</Desk>

{#snippet panel()}
  <div
    class="row by-hand"
    data-destructive={scenario.opening?.buttonLabel === 'Pull the plug' || undefined}
  >
    <Switch
      label="File system"
      options={FILE_SYSTEM_IDS.map((id) => [id, FILE_SYSTEMS[id].label] as const)}
      value={save.fileSystem}
      onchange={(id) => id !== save.fileSystem && controller?.act({ type: 'file-system', id })}
    />
    <p aria-live={isListed ? 'polite' : 'off'}>{note}</p>
  </div>
{/snippet}

<style>
.row {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 24px;
}
p {
  flex: 1 1 280px;
  align-content: center;
  min-height: 2lh;
  margin: 0;
  line-height: 1.2;
}
rect {
  fill: none;
  stroke: var(--edge);
  stroke-width: 1.5;
}
.durable {
  fill: var(--accent);
  stroke: var(--accent);
}
</style>
