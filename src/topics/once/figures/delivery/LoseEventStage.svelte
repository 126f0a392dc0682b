<script lang="ts">
import MoveButtons from '#drawing/controls/MoveButtons.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { type lateCommitEngine, lateCommitModel } from '../../engine/delivery/late-commit.ts';
import OutboxScene, { SCENE_HEIGHT, STEP_AREAS } from './OutboxScene.svelte';

const stage = getStage<typeof lateCommitEngine>();
const { frame, controller } = $derived(stage);
const board = $derived(frame.state);
const moves = $derived(
  Object.keys(STEP_AREAS).map((step) => ({
    name: `step-${step}`,
    label: lateCommitModel.describeStep(board.steps, step),
    action: { type: 'step', step } as const,
    isDisabled: lateCommitModel.findStepRefusal(board.steps, step) !== null,
  })),
);
</script>

<Stage height={SCENE_HEIGHT}>
  {#snippet picture()}<OutboxScene {board} />{/snippet}
</Stage>
<MoveButtons {moves} act={controller?.act} />
