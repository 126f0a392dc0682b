<script lang="ts">
import { getStage, provideStage } from '#player/stage-context.ts';
import type { randomGamesEngine } from '../../engine/random-games/engine.ts';
import { hasTwoValues } from '../../engine/random-games/games.ts';
import GameBoard from '../board/GameBoard.svelte';

/** One game on the real board. It is a recording, so the board has no controls. */
const { remark }: { remark: string | undefined } = $props();
const stage = getStage<typeof randomGamesEngine>();
const frames = $derived(stage.frames.map(({ state }) => state.board!));
const frame = $derived(frames[stage.frame.index]!);

provideStage({
  get frame() {
    return frame;
  },
  get frames() {
    return frames;
  },
  get scenario() {
    return stage.scenario;
  },
  isSlideStill: stage.isSlideStill,
});
</script>

<div><GameBoard {remark} captionTone={hasTwoValues(frame.state) ? 'bad' : undefined} /></div>

<style>
/* The board's captions take a second line, for which it makes room. */
div {
  --spare-height: -30px;
}
</style>
