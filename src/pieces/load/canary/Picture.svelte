<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawRollout, getShare } from './draw.ts';
import { countFailed, isOver, type rolloutEngine, runRollout } from './engine.ts';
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

<SketchStage
  draw={(canvas) => drawRollout(canvas, state)}
  height={366}
  narrowHeight={468}
  keys={[
    { paint: 'data', meaning: 'request to the old version' },
    { paint: 'b', meaning: 'to the canary' },
    { paint: 'failed', meaning: 'failed' },
  ]}
>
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
</SketchStage>
