<script lang="ts">
import { scaleLinear } from 'd3-scale';
import Axis from '#drawing/Axis.svelte';
import Gantt from '#drawing/Gantt.svelte';
import { toPercentScale } from '#drawing/scale.ts';

import { hasDone, isInside, type RcuState } from './engine.ts';

/** Critical sections and the grace period, over the steps so far. It is 100 px high. */
const { states, y }: { states: readonly RcuState[]; y: number } = $props();

const scale = scaleLinear([0, 13], [0.15, 0.97]);

/** Lists the interval of steps in which a condition has held, if there is one. */
function listIntervals(holds: (state: RcuState) => boolean) {
  const from = states.findIndex(holds);
  return from < 0
    ? []
    : [{ from, to: Math.min(states.findLastIndex(holds) + 1, states.length - 0.8) }];
}
const grace = $derived(listIntervals((state) => hasDone(state, 'start') && !hasDone(state, 'end')));
const lanes = $derived([
  ...[0, 1].map((reader) => ({
    name: `R${reader + 1}`,
    bars: listIntervals(({ readers }) => isInside(readers[reader]!)).map(
      (bar) =>
        ({ ...bar, tone: 'a', text: 'critical section', labelId: `section ${reader}` }) as const,
    ),
  })),
  {
    name: 'Writer',
    bars: grace.map(
      (bar) => ({ ...bar, tone: 'b', text: 'grace period', labelId: 'grace period' }) as const,
    ),
  },
]);
</script>

<Gantt title="Critical sections and the grace period, by step" {lanes} {scale} {y} height={60} />

<Axis
  scale={toPercentScale(scale)}
  y={y + 60}
  ticks={[1, 3, 5, 7, 9, 11, 13]}
  title="step"
  format={String}
/>
