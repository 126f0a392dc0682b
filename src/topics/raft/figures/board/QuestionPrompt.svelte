<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import ButtonRow from '#drawing/controls/ButtonRow.svelte';
import type { StageController } from '#player/stage.ts';
import type { boardEngine } from '../../engine/board/board-engine.ts';
import { cutScenarios, type Question, voteScenarios } from '../../scenarios/question.ts';

/** Multiple-choice question below the board. Each answer plays its own scenario from this frame. */
interface Props {
  question: Question;
  controller: StageController<typeof boardEngine>;
  /** Frame at which the answers begin to differ. */
  frameIndex: number;
}
const { question, controller, frameIndex }: Props = $props();

async function answer(id: string) {
  await controller.open(
    [...voteScenarios, ...cutScenarios].find((each) => each.id === id)!,
    [],
    frameIndex,
  );
  controller.playToEnd('story');
}
</script>

<div class="asked by-hand">
  <strong>{question.text}</strong>
  <ButtonRow columns={2}>
    {#each question.answers as { buttonLabel, scenario } (scenario)}
      <Button data-name="answer-{scenario}" onclick={() => answer(scenario)}>
        {buttonLabel}
      </Button>
    {/each}
  </ButtonRow>
</div>

<style>
.asked {
  display: grid;
  gap: 2px;
  margin-top: 4px;
  font-size: 14px;
}
</style>
