<script lang="ts">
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
  if (!isListed) return 'A filled mark beside a call: that piece is on the disk.';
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
  <Stage height={HEIGHT}>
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
  </Stage>
</Desk>
<div class="bar" data-destructive={scenario.opening?.buttonLabel === 'Pull the plug' || undefined}>
  {#if controller}
    <p class="by-hand" aria-live={isListed ? 'polite' : 'off'}>{note}</p>
    <span class="by-hand">
      <Switch
        label="File system"
        isLabelHidden
        options={FILE_SYSTEM_IDS.map((id) => [id, FILE_SYSTEMS[id].label] as const)}
        value={save.fileSystem}
        onchange={(id) => id !== save.fileSystem && controller.act({ type: 'file-system', id })}
      />
    </span>
  {/if}
</div>

<style>
.bar {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 10px;
  height: 52px;
  margin-top: 2px;
  font-size: 15px;
}
p {
  overflow: hidden;
  max-height: 100%;
  margin: 0;
  color: var(--soft);
  line-height: 1.15;
}
span {
  flex: none;
}
:global(html[data-js]:not([data-controls]) .inviting) .bar {
  visibility: hidden;
}
:global([data-min-font]) .bar {
  display: none;
}
@container (width < 560px) {
  .bar {
    font-size: 13px;
  }
  p {
    line-height: 1;
  }
}
</style>
