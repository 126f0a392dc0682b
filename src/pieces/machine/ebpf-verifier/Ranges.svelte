<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { getGuard, type VerifierState } from './engine.ts';
import {
  BUFFER_SIZE,
  formatRange,
  getKnownRange,
  getRealRange,
  LINE,
  UNBOUNDED,
} from './verifier.ts';

/** Number line with the safe indices, the real values of r2, and the verifier's range for it. */
const { state, y }: { state: VerifierState; y: number } = $props();

const [PITCH, BAR_HEIGHT] = [38, 16];
/** Share of the width on each side of the buffer, which stands for all other 64-bit values. */
const OUTSIDE = 0.2;
const bufferScale = scaleLinear([0, BUFFER_SIZE], [OUTSIDE, 1 - OUTSIDE]);
const toX = scaleLinear([bufferScale.invert(0), bufferScale.invert(1)], [0, 1]).clamp(true);
const TICKS = [
  [-Infinity, '−2⁶³ …', 'start'],
  [0, '0', 'middle'],
  [64, '64', 'middle'],
  [Infinity, '… 2⁶³', 'end'],
] as const;

const safe = $derived({ min: 0, max: BUFFER_SIZE - state.config.width });
const rows = $derived.by(() => {
  const guard = getGuard(state);
  const beforeGuard = state.steps > LINE.index ? UNBOUNDED : null;
  const isGuarded = state.steps > LINE.guard;
  return [
    { name: `Safe for a ${state.config.width}-byte read`, range: safe },
    { name: 'r2 can really be', range: isGuarded ? getRealRange(guard) : beforeGuard },
    {
      name: 'The verifier assumes',
      range: isGuarded ? getKnownRange(guard, state.config) : beforeGuard,
    },
  ];
});

describePicture(() => ({
  ...Object.fromEntries(
    rows.map(({ name, range }) => [name, range ? formatRange(range) : 'not set yet']),
  ),
}));
</script>

{#snippet bar(id: string, kind: string, min: number, max: number, top: number)}
  {#if toX(max + 1) > toX(min)}
    <rect
      class={kind}
      data-shared-id={id}
      x={toPercent(toX(min))}
      width={toPercent(toX(max + 1) - toX(min))}
      y={top}
      height={BAR_HEIGHT}
    />
  {/if}
{/snippet}

{#each rows as { name, range }, i (i)}
  {const top = $derived(y + i * PITCH + 5)}
  <text class="name" y={top - 5}>
    {name}: <tspan font-weight="700">{range ? formatRange(range) : 'not set yet'}</tspan>
  </text>
  <rect class="well" width="100%" y={top} height={BAR_HEIGHT} />
  {#if range}
    {@render bar(`below ${i}`, 'unsafe', range.min, -1, top)}
    {@render bar(`inside ${i}`, 'safe', 0, Math.min(range.max, safe.max), top)}
    {@render bar(`above ${i}`, 'unsafe', safe.max + 1, range.max, top)}
  {/if}
{/each}
{#each TICKS as [value, label, anchor] (label)}
  {const x = $derived(toPercent(toX(value)))}
  {const top = $derived(y + 2 * PITCH + 5 + BAR_HEIGHT)}
  <line x1={x} x2={x} y1={top} y2={top + 4} />
  <text class="small" {x} y={top + 17} text-anchor={anchor}>
    {label}
  </text>
{/each}
<text class="small" x="50%" y={y + 2 * PITCH + BAR_HEIGHT + 22} text-anchor="middle">
  index in r2
</text>

<style>
.name {
  font-size: var(--stage-small);
}
.safe {
  fill: var(--calm);
}
.unsafe {
  fill: var(--danger);
}
line {
  stroke: var(--edge);
}
</style>
