<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import KeyField from '../../kit/KeyField.svelte';
import { createNumberFormat } from '../../kit/key-formats.ts';
import { drawRuns } from './draw.ts';
import { isComplete, listSteps, nameEvent, RUN_NAMES, type replayEngine } from './engine.ts';
import { countFailures, SEEDS } from './model.ts';

/** The events that a seed picks, beside a sequence diagram of each run. */
const stage = getStage<typeof replayEngine>();
const { state } = $derived(stage.frame);
const { seed, dedupes, drops } = $derived(state.config);
const failures = $derived(countFailures(dedupes, drops));

function setSeed(chosen: number): void {
  stage.controller?.configure?.(
    { ...state.config, seed: chosen },
    { describeSettings: ({ seed }) => [`Seed ${seed}`] },
  );
}

describePicture(() => ({
  Seed: `${seed}`,
  Runs: [
    ['Run', 'Events', 'Seats'],
    ...RUN_NAMES.map((name, run) => {
      const steps = listSteps(state, run);
      return [
        name,
        steps.map(({ picked }) => nameEvent(picked)).join(', ') || 'none',
        `${steps.at(-1)?.seats ?? 0}`,
      ];
    }),
  ],
}));
</script>

<SketchStage
  draw={(canvas) => drawRuns(canvas, state)}
  onaction={(tile: { seed: number }) => setSeed(tile.seed)}
  height={394}
  keys={[
    { paint: 'dark', meaning: 'picked' },
    { paint: 'active', meaning: 'this step' },
    { paint: 'failed', meaning: 'lost, or failed' },
  ]}
>
  {#snippet panel()}
    <Moves columns={1} actions={[[{ type: 'replay' }, `Replay seed ${seed}`]]} />
    <KeyField
      label="Seed"
      format={createNumberFormat(1, SEEDS)}
      example={String(seed)}
      isDisabled={!stage.controller}
      buttons={[['Use seed', setSeed]]}
    />

    <ConfigMenus
      menus={{
        dedupes: [
          'Server',
          [
            [false, 'has the bug'],
            [true, 'is fixed'],
          ],
        ],
        drops: [
          'Network',
          [
            [true, 'drops messages'],
            [false, 'drops nothing'],
          ],
        ],
      }}
    />
    <CompareBars
      title="Seeds 1 to 1,000"
      format={String}
      max={SEEDS}
      isCompact
      isPending={!isComplete(state, 0)}
      bars={[{ name: 'Failing', value: failures, isCurrent: true }]}
    />
  {/snippet}
</SketchStage>
