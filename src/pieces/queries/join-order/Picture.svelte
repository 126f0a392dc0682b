<script lang="ts">
import { formatInteger } from '#core/format.ts';
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawPlans } from './draw.ts';
import {
  choosePlan,
  countRows,
  estimateRows,
  PLANS,
  type plansEngine,
  RESULT_ROWS,
} from './engine.ts';

/** Two plans for one query, with the rows between their joins as bands. */
const stage = getStage<typeof plansEngine>();
const { state } = $derived(stage.frame);

describePicture(() => ({
  Plans: [
    ['Plan', 'Rows after the first join', 'Rows in the result'],
    ...PLANS.map(({ name, table }, plan) => [
      `${name}: ${table} first`,
      state.steps[plan]! >= 2 ? formatInteger(countRows(plan)) : 'not run',
      state.steps[plan] === 3 ? `${RESULT_ROWS}` : 'not run',
    ]),
  ],
  'Chosen plan': state.hasChosen && PLANS[choosePlan(state.config)]!.name,
}));
</script>

<SketchStage
  draw={(canvas) => drawPlans(canvas, state)}
  height={388}
  narrowHeight={540}
  keys={[
    { paint: 'data', meaning: 'actual rows, as width' },
    { sample: 'line', isDashed: true, isBold: true, meaning: 'estimate' },
  ]}
>
  {#snippet panel()}
    <ConfigMenus
      menus={{
        hasExtraFilters: [
          'Filter on',
          [
            [false, 'city'],
            [true, 'city, region, country'],
          ],
        ],
        hasStatistics: [
          'Statistics',
          [
            [false, 'per column'],
            [true, 'with dependencies'],
          ],
        ],
      }}
    />
    <CompareBars
      title="Rows that the planner expects"
      format={formatInteger}
      isPending={state.estimated < 2}
      bars={PLANS.map(({ name }, plan) => ({
        name: `Plan ${name}`,
        value: estimateRows(state.config, plan),
        isCurrent: state.hasChosen && choosePlan(state.config) === plan,
      }))}
    />
  {/snippet}
</SketchStage>
