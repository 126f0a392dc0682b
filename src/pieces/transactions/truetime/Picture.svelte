<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ActionMenu from '#player/controls/ActionMenu.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { describeError, GAME_SHIFTS, NODES, type Shift, toShift } from './clocks.ts';
import { describeInterval, describeTrial, drawSliders, drawTrials, HEIGHT } from './draw.ts';
import { timeEngine } from './engine.ts';

/** The uncertainty of two clocks as bands over real time, and the timestamps taken from them. */
const stage = getStage<typeof timeEngine>();
const { frame } = $derived(stage);
let draft = $state.raw<Shift | null>(null);
const shown = $derived(draft ? timeEngine.step(frame.state, draft).state : frame.state);

const SHIFTS = GAME_SHIFTS.map(
  ({ node, by }) =>
    [toShift(node, by), `${NODES[node]} ${by > 0 ? '+' : '−'}${Math.abs(by)} ms`] as const,
);
const EPSILONS = [1, 4, 7].map((epsilon) => [epsilon, `ε = ${epsilon} ms`] as const);

describePicture(() => ({
  Timestamps: describeTrial(shown),
  'Earlier run': shown.earlier && describeTrial({ ...shown, trial: shown.earlier }),
}));
</script>

<SketchStage
  draw={(canvas) => [
    drawTrials(canvas, shown),
    !shown.config.hasFaultyClocks && drawSliders(canvas, frame.state),
  ]}
  bind:draft
  height={HEIGHT}
  keys={[
    { paint: 'a', meaning: 'A: earliest to latest' },
    { paint: 'b', meaning: 'B: earliest to latest' },
    { paint: 'plain', sample: 'line', isDashed: true, meaning: 'real time' },
  ]}
>
  {#snippet panel()}
    {#if shown.config.hasFaultyClocks}
      <Moves actions={SHIFTS} columns={2} />
    {:else}
      <ConfigMenus menus={{ epsilon: ['Uncertainty', EPSILONS] }} />
      <ActionMenu
        label="Commit wait"
        options={['off', 'on']}
        selected={Number(shown.trial.waits)}
        toAction={() => ({ type: 'switch-wait', restarts: false })}
      />
      <PictureHint>Drag A or B in the chart to change that clock’s error.</PictureHint>
    {/if}
    <StateTable
      columns={['clock', 'interval']}
      rows={NODES.map(
        (name, node) =>
          [name, describeError(shown.errors[node]!), describeInterval(shown, node)] as const,
      )}
    />
  {/snippet}
</SketchStage>
