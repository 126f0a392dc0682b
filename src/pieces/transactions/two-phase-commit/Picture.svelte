<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import LifelineDiagram from '#drawing/sequence/LifelineDiagram.svelte';
import SequenceKey from '#drawing/sequence/SequenceKey.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { createDiagram } from './diagram.ts';
import type { commitEngine } from './engine.ts';
import NodeTable from './NodeTable.svelte';
import { listNodeStates } from './node-states.ts';

/** Sequence diagram of the coordinator and its participants, with the state of each. */
const stage = getStage<typeof commitEngine>();
const { frame, previous, frames, controller } = $derived(stage);
const { hasCrashed } = $derived(frame.state);
const diagram = $derived(createDiagram(frames, frame.index));
const getNow = interpolate(() => diagram.now);

const HEIGHT_PX = 262;

function toggleCrash(): void {
  if (!hasCrashed) controller?.act({ type: 'silence' });
  else controller?.undo?.(frames.findLastIndex(({ state }) => !state.hasCrashed));
}
</script>

<Stage height={HEIGHT_PX} panelWidth={280} isPanelBrief>
  {#snippet picture()}
    <LifelineDiagram diagram={{ ...diagram, now: getNow() }} height={HEIGHT_PX} />
  {/snippet}
  {#snippet panel()}
    <NodeTable nodes={listNodeStates(frame.state)} previous={listNodeStates(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend>
      <SequenceKey kind="held" meaning="rows locked" />
      <SequenceKey kind="request" meaning="message" />
      {#if hasCrashed}<SequenceKey kind="crash" meaning="crash" />
      {:else}<SequenceKey kind="planned" meaning="later message" />{/if}
      <SequenceKey kind="now" meaning="this frame" />
    </Legend>
  {/snippet}
  {#snippet action()}
    <Button isMain={!hasCrashed} isHarmful={!hasCrashed} onclick={toggleCrash}>
      {hasCrashed ? 'Undo the crash' : 'Crash the coordinator'}
    </Button>
  {/snippet}
</Stage>
