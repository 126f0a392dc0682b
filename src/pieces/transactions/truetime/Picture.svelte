<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ActionMenu from '#player/controls/ActionMenu.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import SketchHandles from '../../kit/SketchHandles.svelte';
import { describeError, GAME_SHIFTS, NODES, type Shift, toShift } from './clocks.ts';
import { timeEngine } from './engine.ts';
import { describeInterval, describeTrial, HEIGHT, layOutTrials, listHandles } from './layout.ts';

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

<Stage height={HEIGHT}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch shapes={layOutTrials(shown, layout)} {layout} />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet overlay()}
    {#if !shown.config.hasFaultyClocks}
      <SketchHandles
        listHandles={(layout) => listHandles(frame.state, layout)}
        toAction={toShift}
        bind:draft
      />
    {/if}
  {/snippet}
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
  {#snippet legend()}
    <Legend>
      <SketchKey paint="a" meaning="A: earliest to latest" />
      <SketchKey paint="b" meaning="B: earliest to latest" />
      <LegendItem meaning="real time">
        <path d="M-8 5 8-5" style:stroke="var(--ink)" stroke-dasharray="4 3" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>
