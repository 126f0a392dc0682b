<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import Button from '#drawing/controls/Button.svelte';
import ButtonRow from '#drawing/controls/ButtonRow.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawPipeline, STAGES } from './draw.ts';
import { hasEnded, listLoops, MAX_SHUFFLE, type pipelineEngine } from './engine.ts';
import { countWrong, PENALTY } from './model.ts';

/** A pipeline with its predictor, and the cycles that two orders of the same values need. */
const stage = getStage<typeof pipelineEngine>();
const { state } = $derived(stage.frame);
const loops = $derived(listLoops(state.config));
const bars = $derived(
  loops.map(({ name, fetched }) => {
    const value = fetched.length;
    const wrong = countWrong(fetched, value);
    return {
      name,
      value,
      text: `${value - wrong * PENALTY} + ${wrong} × ${PENALTY} = ${value}`,
      isCurrent: true,
    };
  }),
);

function shuffle(): void {
  stage.controller?.configure?.({
    ...state.config,
    order: 'random',
    shuffle: (state.config.shuffle % MAX_SHUFFLE) + 1,
  });
}

describePicture(() => ({
  Pipeline: STAGES.map((title, i) => {
    const { name = 'empty', discardedAt = Infinity } =
      loops[0].fetched[state.cycle + PENALTY - 1 - i] ?? {};
    return `${title}: ${name}${state.cycle >= discardedAt ? ', discarded' : ''}`;
  }),
  Loops: [
    ['Order', 'Values', 'Wrong guesses'],
    ...loops.map(({ name, values, fetched }) => [
      name,
      values.join(', '),
      `${countWrong(fetched, state.cycle)}`,
    ]),
  ],
}));
</script>

<SketchStage
  draw={(canvas) => drawPipeline(canvas, state)}
  height={372}
  narrowHeight={380}
  keys={[
    { paint: 'dark', meaning: 'cycle that does work' },
    { paint: 'bad', meaning: 'wasted' },
    { paint: 'active', meaning: 'this step' },
  ]}
>
  {#snippet panel()}
    <ButtonRow>
      <Button disabled={!stage.controller} onclick={shuffle}>Shuffle again</Button>
    </ButtonRow>
    <ConfigMenus
      menus={{
        order: [
          'Upper row',
          [
            ['random', 'random'],
            ['alternating', 'alternating'],
          ],
        ],
        hasBranch: [
          'Code',
          [
            [true, 'with a branch'],
            [false, 'with cmov'],
          ],
        ],
      }}
    />
    <CompareBars
      title="Cycles for the 16 values"
      format={String}
      isPending={!hasEnded(state)}
      {bars}
    />
  {/snippet}
</SketchStage>
