<script lang="ts">
import type { Snippet } from 'svelte';
import type { FrameOf } from '#core/engine.ts';
import Button from '#drawing/controls/Button.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Stage from '#drawing/Stage.svelte';
import type { boardEngine } from '../engine/board.ts';
import type { BoardControls } from './board-controls.svelte.ts';
import { getShownRun, getTableMarks } from './board-view.ts';
import CaseTable from './CaseTable.svelte';
import EditPrompt from './EditPrompt.svelte';
import PairSquare from './PairSquare.svelte';
import RunDiagram from './RunDiagram.svelte';
import RunLegend from './RunLegend.svelte';
import { createSequenceView, getDiagramHeight } from './sequence-view.ts';

/** A run beside the table of all cases. A narrow figure shows the one that the frame is about. */
interface Props {
  frame: FrameOf<typeof boardEngine>;
  /** Absent if the figure cannot be operated. */
  controls: BoardControls | undefined;
  panel?: Snippet | undefined;
}
const { frame, controls, panel }: Props = $props();
const { subject, config, run, showsPairs, revealStep } = $derived(frame.state);
const shown = $derived(getShownRun(frame));
const view = $derived(createSequenceView(subject, shown));
/** Whether the figure introduces the parties, and has no failures yet. */
const isNormalRun = $derived(config.plannedCuts?.length === 0);
const height = $derived(getDiagramHeight(view, isNormalRun ? 220 : 322));
const isAboutRun = $derived(run !== null || showsPairs || !shown.hasStarted);
const canEdit = $derived(controls !== undefined && revealStep === null);

describePicture(() => ({
  Parties: view.lanes.map(({ name, count, isWrong }) =>
    [name, count, isWrong && 'wrong'].filter(Boolean).join(', '),
  ),
}));
</script>

<div
  class={[
    'board',
    { alone: isNormalRun, growing: !config.plannedCuts, 'about-run': isAboutRun || isNormalRun },
  ]}
>
  <div class="run">
    <Stage {height} {panel} {legend} panelPlace="below" isPanelBrief>
      {#snippet picture()}
        {#if showsPairs}
          <PairSquare {subject} {height} />
        {:else}
          <RunDiagram {view} {height} isLive={shown.isLive} showsPoints={!isNormalRun} />
        {/if}
      {/snippet}
    </Stage>
  </div>
  {#if !isNormalRun}
    <div class="outcomes">
      <CaseTable
        {subject}
        {...getTableMarks(frame.state, shown)}
        editor={canEdit ? controls!.editor : undefined}
        onrun={canEdit ? controls!.run : undefined}
      />
    </div>
  {/if}
  {#if controls}<EditPrompt editor={controls.editor} />{/if}
</div>

{#snippet legend()}
  <div class="key">
    <RunLegend hasCases={!isNormalRun} />
    {#if controls && !isNormalRun}
      <div class="all by-hand">
        <Button
          disabled={!isAboutRun}
          onclick={() => controls.act({ type: 'tiles', pairs: false })}
        >
          All cases
        </Button>
      </div>
    {/if}
  </div>
{/snippet}

<style>
.board {
  position: relative;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
}
.board > :is(.run, .outcomes) {
  grid-area: 1 / 1;
  min-width: 0;
}
.run {
  container-type: inline-size;
}
.outcomes {
  position: relative;
}
/* A slide is laid out at most 850 px wide, so it too shows one of the two parts. */
@container (width < 860px) {
  .about-run > .outcomes {
    display: none;
  }
  .board:not(.about-run) {
    --steps-display: none;
    > .outcomes {
      margin-top: 52px;
    }
  }
  /* Six lines at the height of a touch target, so that added lines do not move the bar. */
  @media (pointer: coarse) {
    .growing {
      min-height: 376px;
    }
  }
}
.key {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 8px;
}
@container (width >= 860px) {
  .board:not(.alone) {
    grid-template-columns: minmax(0, 1fr) 39%;
    gap: 16px;
    > .outcomes {
      grid-column: 2;
    }
  }
}
/* The legend is outside the stage, whose padding the figure's width includes. */
@container (width >= 900px) {
  .all {
    display: none;
  }
}
@container (width < 500px) {
  .key :global(ul) {
    gap: 0 10px;
    font-size: 12px;
  }
}
</style>
