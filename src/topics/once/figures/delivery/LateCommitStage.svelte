<script lang="ts">
import LegendItem from '#drawing/LegendItem.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  type lateCommitEngine,
  lateCommitModel,
  listOutboxVerdicts,
} from '../../engine/delivery/late-commit.ts';
import OutboxScene, { SCENE_HEIGHT, STEP_AREAS } from './OutboxScene.svelte';
import ScheduleBoard from './ScheduleBoard.svelte';

const stage = getStage<typeof lateCommitEngine>();
const board = $derived(stage.frame.state);
</script>

<ScheduleBoard
  model={lateCommitModel}
  verdicts={listOutboxVerdicts(board)}
  grid={[0, SCENE_HEIGHT + 6, 1, 102]}
  columnCount={10}
  stepAreas={STEP_AREAS}
  switchLabel="How the relay reads"
  tileMeaning="Each tile is one interleaving"
>
  <OutboxScene {board} showsCommands={stage.controller !== undefined} />
  {#snippet marks()}
    <LegendItem meaning="relay’s position">
      <rect x="-9" y="-3" width="18" height="6" rx="3" fill="var(--accent)" />
    </LegendItem>
  {/snippet}
</ScheduleBoard>
