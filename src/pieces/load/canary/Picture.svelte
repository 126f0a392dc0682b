<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { countFailed, isOver, type rolloutEngine, runRollout } from './engine.ts';
import { getShare, layOutRollout } from './layout.ts';
import { FAULT_RATES, formatRate, listOutcomeChances, SCOPES, WEIGHTS } from './model.ts';

const stage = getStage<typeof rolloutEngine>();
const { state } = $derived(stage.frame);

const NAMES = { canary: 'the canary', service: 'the whole service' };

describePicture(() => ({
  'Canary’s share': `${getShare(state)}%`,
  Stages: state.errors.map(
    (failed, i) =>
      `${WEIGHTS[i]}%: ${failed} failed${state.verdicts[i] === false ? ', rolled back' : ''}`,
  ),
}));
</script>

<Stage height={366} narrowHeight={468}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch shapes={layOutRollout(state, layout)} {layout} />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet panel()}
    <Moves columns={1} actions={[[{ type: 'repeat' }, 'Repeat']]} />
    <ConfigMenus
      menus={{
        scope: ['Measure', Object.entries(NAMES)],
        faultRate: ['Canary fails', FAULT_RATES.map((rate) => [rate, formatRate(rate)] as const)],
      }}
    />
    {#if state.repeats > 0}
      <CompareBars
        title="Chance of a rollback"
        isCompact
        format={formatRate}
        bars={listOutcomeChances(state.config).map((value, i) => ({
          name: WEIGHTS[i] ? `at ${WEIGHTS[i]}%` : 'never',
          value,
        }))}
      />
    {:else}
      <CompareBars
        title="Failed requests in the rollout"
        isPending={!isOver(state)}
        format={String}
        bars={SCOPES.map((scope) => ({
          name: `Measure ${NAMES[scope]}`,
          value: countFailed(runRollout({ ...state.config, scope }, 0)),
          isCurrent: scope === state.config.scope,
        }))}
      />
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend>
      <SketchKey paint="data" meaning="request to the old version" />
      <SketchKey paint="b" meaning="to the canary" />
      <SketchKey paint="failed" meaning="failed" />
    </Legend>
  {/snippet}
</Stage>
