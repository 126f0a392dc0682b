<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import Glyph from '../Glyph.svelte';
import { type LaneAxes, WIDE_HEIGHT } from './lane-axes.ts';
import type { LanesView } from './lanes-view.ts';
import type { ValencyReader } from './tray-view.ts';

/** The valency after each step, below the lanes. An arc leads from a cycle's end to its start. */
interface Props {
  view: LanesView;
  axes: LaneAxes;
  readValency: ValencyReader;
}
const { view, axes, readValency }: Props = $props();
const { cycle, now } = $derived(view);
const { steps, config } = $derived(view.frames.at(-1)!.state);

const Y = WIDE_HEIGHT + 18;
const getX = (step: number): string =>
  toPercent(cycle && step === steps ? axes.end : axes.getTime(step));
/** A step without an effect keeps the valency, and is too short for a symbol of its own. */
function hasSymbol(step: number): boolean {
  if (!axes.isInView(step) || step < view.opening) return false;
  const isEdge = cycle !== null && (step === cycle.start || step === steps);
  return isEdge || view.steps[step - 1]?.result !== '';
}
/** A crash takes no step, and so replaces the state before it. */
const states = $derived(
  new Map(
    view.frames
      .filter(({ state }) => hasSymbol(state.steps))
      .map(({ state }) => [state.steps, state]),
  ),
);
const marked = $derived([...states.keys()].findLast((step) => step <= now) ?? now);
const rounds = $derived(cycle?.rounds === 1 ? 'one round' : `${cycle?.rounds} rounds`);
</script>

<line x1={getX(view.frames[0]!.state.steps)} x2={getX(steps)} y1={Y} y2={Y} />
{#if cycle}
  {const [start, end] = $derived([axes.getTime(cycle.start), axes.end])}
  <svg y={Y + 12} height="14" overflow="hidden">
    <rect x={toPercent(start)} y="-20" width={toPercent(end - start)} height="32" rx="8" />
  </svg>
  <svg x={toPercent(start)} y={Y} overflow="visible">
    <circle r="13" /><path d="M0 11l6 9h-12z" />
  </svg>
  <circle cx={toPercent(end)} cy={Y} r="13" />
  <text x="50%" y={Y + 41} text-anchor="middle">
    {config.maxDelay
      ? `the same configuration, ${rounds} later`
      : 'the same again, apart from late messages'}
  </text>
{/if}
<circle class="now" cx={getX(marked)} cy={Y} r="13" />
{#each states as [step, state] (step)}
  <svg x={getX(step)} y={Y} overflow="visible">
    <Glyph valency={readValency(state) ?? null} x={0} y={0} r={7.5} />
  </svg>
{/each}

<style>
line {
  stroke: var(--edge);
  stroke-width: 1.5;
}
rect,
circle {
  fill: none;
  stroke: var(--fresh);
  stroke-width: 2.5;
}
path {
  fill: var(--fresh);
}
text {
  fill: var(--fresh-ink);
  font-size: 13px;
  font-weight: 700;
}
.now {
  fill: var(--active);
  stroke: var(--active-line);
  stroke-width: 1;
}
</style>
