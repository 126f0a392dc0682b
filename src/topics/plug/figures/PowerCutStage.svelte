<script lang="ts">
import MoveButtons from '#drawing/MoveButtons.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import { describeOp } from '../engine/captions.ts';
import { saveEngine } from '../engine/save.ts';
import { getAnalysis, getPersistence } from '../engine/save-state.ts';
import type { powerCutEngine } from '../games/power-cut.ts';
import CallList from './CallList.svelte';
import Desk from './Desk.svelte';
import DiskTiles from './DiskTiles.svelte';
import Shelves from './Shelves.svelte';
import { createGrid } from './tiles.ts';

const { frame, controller }: StageProps<typeof powerCutEngine> = $props();
const { save } = $derived(frame.state);
const { execution, outcomes } = $derived(getAnalysis(save));

const HEIGHT = 232;
const isOver = $derived(save.phase !== 'running');
const moves = $derived([
  {
    name: 'call',
    label: 'Next call',
    action: { type: 'play', move: { type: 'call' } },
    isDisabled: isOver || save.callCount === save.config.calls.length,
  },
  {
    name: 'cut',
    label: 'Pull the plug',
    action: { type: 'play', move: { type: 'cut' } },
    isDisabled: isOver,
  },
  { name: 'concede', label: 'It cannot be done', action: { type: 'concede' }, isDisabled: isOver },
  ...saveEngine.enabled(save).flatMap((move) =>
    move.type === 'arrive'
      ? [
          {
            name: `${move.extent}-${move.op}`,
            label: `Send ${describeOp(execution, move.op, move.extent)}`,
            action: { type: 'play', move } as const,
          },
        ]
      : [],
  ),
] as const);
</script>

<Desk height={HEIGHT}>
  {#snippet program()}
    <CallList
      {execution}
      callCount={save.callCount}
      persistence={getPersistence(save)}
      current={save.callCount - 1}
    />
  {/snippet}
  <Stage height={HEIGHT}>
    {#snippet picture()}
      <Shelves state={save} height={HEIGHT} />
      {#if save.phase === 'listed'}<DiskTiles
          {outcomes}
          rowCount={2}
          grid={createGrid(outcomes.length, HEIGHT)}
          from="disk shelf"
        />{/if}
    {/snippet}
  </Stage>
</Desk>
<MoveButtons {moves} capacity={9} act={controller?.act} />
