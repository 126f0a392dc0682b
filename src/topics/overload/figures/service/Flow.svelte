<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { getContents, getPolicyAt, isRestarting, isStalled } from '../../engine/measure.ts';
import { getSample } from '../../engine/series.ts';
import type { Trace } from '../../engine/trace.ts';
import QueueCard from './QueueCard.svelte';
import Worker from './Worker.svelte';

/** Clients, queue and workers: side by side in 162 px, or from top to bottom in 204 px. */
interface Props {
  trace: Trace;
  now: number;
}
const { trace, now }: Props = $props();
const sample = $derived(getSample(trace, now));
const { running, queued } = $derived(getContents(trace, now));
const { workers, work, timeout, retries, order } = $derived(getPolicyAt(trace, now));
const isDown = $derived(isStalled(trace, now) || isRestarting(trace, now));
const status = $derived.by(() => {
  if (!isDown) return `${work.mean} ms each`;
  return isStalled(trace, now) ? 'stalled' : 'restarting';
});
const late = $derived(sample.throughput - sample.goodput);
const loopText = $derived.by(() => {
  if (sample.blocked > 0) return `Breaker held back ${sample.blocked}/s`;
  if (sample.rejected > 0) return `Server rejects ${sample.rejected}/s`;
  return `Timeout after ${timeout! / 1000} s, ${retries ? 'then retry' : 'no retry'}`;
});
const queue = $derived({ queued, isLifo: order === 'lifo', now });
const getWorker = (index: number) => ({
  attempt: running.find(({ worker }) => worker === index),
  now,
  isStalled: isDown,
});

describePicture(() => ({
  Time: `${(now / 1000).toFixed(1)} s`,
  Clients: `${sample.requests} new requests and ${sample.retries} retries per second. ${loopText}`,
  Queue: `${queued.length} requests, ${order === 'lifo' ? 'newest' : 'oldest'} first`,
  Workers: `${running.length} of ${workers} busy, ${status}`,
  Responses: `${sample.goodput} per second in time (goodput), ${late} too late`,
}));
</script>

{#snippet head(x: string, y: number, angle: number, tone = '')}
  <svg {x} {y} overflow="visible">
    <path class="head {tone}" d="M0 0l-8-5v10z" transform="rotate({angle})" />
  </svg>
{/snippet}

{#snippet arrow(from: number, to: number, y: number, tone = '')}
  <line class="arrow {tone}" x1={toPercent(from)} x2={toPercent(to - 0.006)} y1={y} y2={y} />
  {@render head(toPercent(to), y, 0, tone)}
{/snippet}

<g class="wide">
  <rect class="card" width="16%" height="138" rx="4" />
  <text class="title" x="10" y="18">Clients</text>
  <text class="rate" x="10" y="52">{sample.requests}/s</text>
  <text class="small" x="10" y="69">new requests</text>
  <text class="rate retry" x="10" y="104">{sample.retries}/s</text>
  <text class="small" x="10" y="121">retries</text>
  <text class="title retry" x="20%" y="60" text-anchor="middle">{sample.attempts}/s</text>
  {@render arrow(0.163, 0.237, 70, 'retry')}
  <svg x="24%" width="44%" overflow="visible"><QueueCard {...queue} height={138} /></svg>
  {@render arrow(0.683, 0.708, 70)}
  <rect class="card" x="71%" width="12.6%" height="138" rx="4" />
  <svg x="77.3%" overflow="visible" text-anchor="middle">
    <text class="title" y="18">{workers} workers</text>
    {#each { length: workers }, i (i)}
      <g transform="translate({i % 2 ? 16 : -16} {i < 2 ? 46 : 94})">
        <Worker width={24} {...getWorker(i)} />
      </g>
    {/each}
    <text class={['small', { down: isDown }]} y="132">{status}</text>
  </svg>
  {@render arrow(0.839, 0.862, 26, 'good')}
  <text class="rate good" x="87%" y="28">{sample.goodput}/s</text>
  <text class="title" x="87%" y="45">in time</text>
  <text class="small" x="87%" y="61">goodput</text>
  {@render arrow(0.839, 0.862, 96)}
  <text class="rate" x="87%" y="98">{late}/s</text>
  <text class="title" x="87%" y="115">too late</text>
  <text class="small" x="87%" y="131">wasted work</text>
  <svg
    x="8%"
    y="140"
    width="20%"
    height="13"
    viewBox="0 0 1 1"
    preserveAspectRatio="none"
    overflow="visible"
  >
    <path class="arrow retry" d="M0 .4V1H1V0" vector-effect="non-scaling-stroke" />
  </svg>
  {@render head('8%', 139, -90, 'retry')}
  <text class="title retry" x="28%" dx="8" y="157">{loopText}</text>
</g>

<g class="narrow">
  <rect class="card" width="100%" height="30" rx="4" />
  <text class="title" x="3%" y="20">Clients</text>
  <text class="title" x="97%" y="20" text-anchor="end">
    {sample.requests}/s new <tspan class="retry">+ {sample.retries}/s retries</tspan>
  </text>
  <line class="arrow retry" x1="5%" x2="5%" y1="32" y2="45" />
  {@render head('5%', 50, 90, 'retry')}
  <text class="title retry" x="5%" dx="9" y="46">{sample.attempts}/s</text>
  <line class="arrow retry" x1="95%" x2="95%" y1="37" y2="50" />
  {@render head('95%', 32, -90, 'retry')}
  <text class="note retry" x="95%" dx="-9" y="46" text-anchor="end">{loopText}</text>
  <g transform="translate(0 52)"><QueueCard {...queue} height={100} /></g>
  <rect class="card" y="158" width="100%" height="46" rx="4" />
  {@render head('95%', 160, 90)}
  {#each { length: workers }, i (i)}
    <g transform="translate({17 + 21 * i} 180)"><Worker width={18} {...getWorker(i)} /></g>
  {/each}
  <text class="title" x="96" y="177">{workers} workers</text>
  <text class={['small', { down: isDown }]} x="96" y="195">{status}</text>
  <text class="title good" x="97%" y="177" text-anchor="end">{sample.goodput}/s in time</text>
  <text class="title" x="97%" y="195" text-anchor="end">{late}/s too late</text>
</g>

<style>
.card {
  fill: var(--card);
}
.title,
.rate {
  font-size: 14px;
  font-weight: 700;
}
.rate {
  font-size: 20px;
}
.note {
  font-size: 13px;
}
.arrow {
  fill: none;
  stroke: var(--tone, var(--ink));
  stroke-width: 2.2;
}
.head,
g :is(text, tspan):is(.retry, .good, .down.small) {
  fill: var(--tone, var(--ink));
}
.retry {
  --tone: var(--e-ink);
}
.good {
  --tone: var(--fresh-ink);
}
.down {
  --tone: var(--danger-ink);
  font-weight: 700;
}
@container (width < 600px) {
  .wide {
    display: none;
  }
}
@container (width >= 600px) {
  .narrow {
    display: none;
  }
}
</style>
