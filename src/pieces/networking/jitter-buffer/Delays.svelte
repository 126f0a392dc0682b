<script lang="ts">
import { scaleLinear } from 'd3-scale';
import Axis from '#drawing/Axis.svelte';
import LetterRow from '#drawing/LetterRow.svelte';
import { toPercent } from '#drawing/percent.ts';
import { toPercentScale } from '#drawing/scale.ts';
import { type Call, getTarget, isLate, listArrived } from './model.ts';
import { EXTRA_DELAYS_MS, PACKETS } from './trace.ts';

/** Each packet's delay against the target delay, above the audio that results. */
const { call }: { call: Call } = $props();
const { config, played, latest } = $derived(call);

const scale = scaleLinear([0.5, PACKETS.length + 0.5], [0.08, 1]);
const [plotLeft, plotRight] = scale.range() as [number, number];
const [TOP_PX, ZERO_PX, MAX_MS] = [24, 200, 90];
const getX = (packet: number) => toPercent(scale(packet + 1));
const getY = scaleLinear([0, MAX_MS], [ZERO_PX, TOP_PX]);
const getWidth = (packets: number) =>
  toPercent(((plotRight - plotLeft) * packets) / PACKETS.length);

const known = $derived(Math.max(played, listArrived(call).length));
/** Later targets are not known yet, so the line continues at the current one. */
const targets = $derived(
  PACKETS.map((packet) => getTarget(config.target, Math.min(packet, Math.max(0, played - 1)))),
);
const audio = $derived(
  PACKETS.map((packet) =>
    packet < played
      ? ({ text: '', tone: isLate(config.target, packet) ? 'lost' : 'done' } as const)
      : null,
  ),
);
</script>

<text class="heading" y="13">Extra delay in ms, beyond the fastest packets</text>
<rect
  data-shared-id="due"
  x={getX(played - latest - 0.5)}
  y={TOP_PX}
  width={getWidth(latest)}
  height={ZERO_PX - TOP_PX + 7}
  fill="var(--active-wash)"
/>
{#each [0, 20, 40, 60, 80] as ms (ms)}
  <line class="rule" x1={getX(-0.5)} x2="100%" y1={getY(ms)} y2={getY(ms)} />
  <text class="small" x={getX(-0.5)} dx="-5" y={getY(ms) + 4} text-anchor="end">{ms}</text>
{/each}
{#each targets as target, i (i)}
  <line
    class="deadline"
    x1={getX(i - 0.5)}
    x2={getX(i + 0.5)}
    y1={getY(target)}
    y2={getY(target)}
  />
{/each}
<text
  class="heading deadline-name"
  data-shared-id="deadline"
  x={getX(20.5)}
  y={getY(targets[20]!) - (targets[20] === 0 ? 24 : 6)}
  text-anchor="middle"
>
  target delay
</text>
{#each PACKETS.slice(0, known) as packet (packet)}
  {const y = $derived(getY(EXTRA_DELAYS_MS[packet]!))}
  {#if isLate(config.target, packet)}
    <svg x={getX(packet)} {y} overflow="visible"><path d="M-4-4 4 4M4-4-4 4" /></svg>
  {:else}<circle cx={getX(packet)} cy={y} r="3.5" />{/if}
{/each}
{#each PACKETS.slice(known) as packet (packet)}
  <circle class="later" cx={getX(packet)} cy={getY(EXTRA_DELAYS_MS[packet]!)} r="3" />
{/each}
{#if played === 0}<text class="small" x={getX(0)} y={TOP_PX + 12}>rings: still to come</text>{/if}
<Axis
  scale={toPercentScale(scale)}
  y={ZERO_PX + 8}
  ticks={[1, 10, 20, 30]}
  title="Packet number"
  format={String}
/>
<text class="heading" y="256">Audio played</text>
<LetterRow title={null} cells={audio} y={263} height={24} left={plotLeft} />

<style>
.deadline {
  stroke: var(--accent);
  stroke-width: 2.5;
}
.deadline-name {
  fill: var(--accent);
}
circle {
  fill: var(--ink);
}
.later {
  fill: none;
  stroke: var(--edge);
}
path {
  stroke: var(--danger);
  stroke-width: 2.5;
}
</style>
