<script lang="ts">
import { scaleLinear } from 'd3-scale';
import Axis from '#drawing/Axis.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import LineChart from '#drawing/LineChart.svelte';
import { TONES } from '#drawing/paints.ts';
import { toPercent } from '#drawing/percent.ts';
import QueueRow from '#drawing/QueueRow.svelte';
import Stage from '#drawing/Stage.svelte';
import { toPercentScale } from '#drawing/scale.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { formatLatency } from '#topics/overload/engine/latency.ts';
import Intervention from '../../kit/Intervention.svelte';
import { listSwitches, observeTenants, type poolEngine } from './engine.ts';
import { END_MS, LIMITS, SLOTS, SLOW_DURATIONS, TENANTS } from './model.ts';
import Tenant from './Tenant.svelte';

/** From the top: each tenant's demand, the queue, the pool, and the latencies over time. */
const stage = getStage<typeof poolEngine>();
const { frame } = $derived(stage);
const { config, interventions } = $derived(frame.state);
const { requests } = $derived(frame.state.run);
const getNow = interpolate(() => frame.state.now);
const now = $derived(getNow());

const TENANT_TONES = ['a', 'b'] as const;
const scale = scaleLinear([0, END_MS], [0.07, 0.985]);
const POOL_Y = 178;
const CHART = { y: 252, height: 66 };
const MENUS = {
  limit: [
    'Limit per tenant',
    LIMITS.map((n) => [n, n ? `${n} in flight` : '50 per second'] as const),
  ],
  slowDuration: [
    'Tenant B’s slow query',
    SLOW_DURATIONS.map((ms) => [ms, formatLatency(ms)] as const),
  ],
} as const;

const tenants = $derived(observeTenants(frame.state, now));
const slowdowns = $derived(listSwitches(interventions).filter((at, i) => i % 2 === 0 && at <= now));
const queue = $derived(requests.filter(({ at, startedAt }) => at <= now && startedAt > now));
const running = $derived(requests.filter((each) => each.startedAt <= now && each.endedAt > now));
const series = $derived(
  TENANTS.map(({ name }, tenant) => ({
    name: `tenant ${name}`,
    colour: TENANT_TONES[tenant]!,
    points: requests
      .filter((each) => each.tenant === tenant && each.slot !== null)
      .map(({ at, endedAt }) => [endedAt, (endedAt - at) / 1000] as const)
      .sort((a, b) => a[0] - b[0])
      // A latency is known only once its request has completed.
      .flatMap((point, i, all) => [[point[0], (all[i - 1] ?? point)[1]] as const, point]),
  })),
);
const rows = $derived.by(() => {
  const [a, b] = observeTenants(frame.state, frame.state.now);
  return [
    ['Running', `${a!.running}`, `${b!.running}`],
    ['Queued', `${a!.queued}`, `${b!.queued}`],
    ['Rejected', `${a!.rejected}`, `${b!.rejected}`],
    ['Last completed in', formatLatency(a!.latency), formatLatency(b!.latency)],
  ] as const;
});
</script>

<Stage height={358}>
  {#snippet picture()}
    {#each tenants as tenant, i (tenant.name)}
      <Tenant {tenant} limit={config.limit} left={0.508 * i} fill={TONES[TENANT_TONES[i]!].fill} />
    {/each}

    <text class="name" y="120">Shared queue</text>
    <text class="small" x="100%" y="120" text-anchor="end">oldest request on the right</text>
    <QueueRow
      title="Shared queue, oldest first"
      items={queue.map(({ tenant }) => ({
        text: TENANTS[tenant]!.name,
        tone: TENANT_TONES[tenant]!,
      }))}
      left={0.1}
      right={1}
      y={126}
      height={26}
      capacity={16}
    />

    <text class="name" y={POOL_Y - 8}>Shared pool</text>
    <text class={['sum', { wrong: queue.length > 0 }]} x="100%" y={POOL_Y - 8}>
      {queue.length > 0 ? 'full: both tenants wait' : `${running.length} of ${SLOTS} slots in use`}
    </text>
    {#each { length: SLOTS }, slot (slot)}
      {const request = $derived(running.find((each) => each.slot === slot))}
      {const x = $derived(toPercent(slot / SLOTS + 0.004))}
      {const width = $derived(1 / SLOTS - 0.008)}
      <rect
        class="slot"
        {x}
        y={POOL_Y}
        width={toPercent(width)}
        height="36"
        rx="4"
        fill={request ? TONES[TENANT_TONES[request.tenant]!].fill : 'var(--card)'}
      />
      {#if request}
        <text class="strong owner" x={toPercent((slot + 0.5) / SLOTS)} y={POOL_Y + 21}>
          {TENANTS[request.tenant]!.name}
        </text>
        <rect
          class="progress"
          {x}
          y={POOL_Y + 28}
          width={toPercent((width * (now - request.startedAt)) / request.duration)}
          height="4"
        />
      {/if}
    {/each}

    {#each slowdowns as at, i (i)}
      {const x = $derived(toPercent(scale(at)))}
      <line class="slowdown" x1={x} x2={x} y1={CHART.y} y2={CHART.y + CHART.height} />
    {/each}
    <LineChart
      title="Latency of completed requests (s)"
      {series}
      {scale}
      {...CHART}
      ticks={config.limit ? [0, 1, 2] : [0, 2, 4]}
      {now}
    />
    <Axis
      scale={toPercentScale(scale)}
      y={CHART.y + CHART.height}
      ticks={[0, 2000, 4000, 6000]}
      format={(ms) => String(ms / 1000)}
      title="Time (s)"
    />
  {/snippet}
  {#snippet panel()}
    <Intervention />
    <ConfigMenus menus={MENUS} />
    <StateTable columns={['Tenant A', 'Tenant B']} {rows} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['blue', 'tenant A'],
        ['pink', 'tenant B'],
        ['on-value', 'query progress'],
      ]}
    >
      <LegendItem meaning="slowdown starts"><line class="slowdown" y1="-8" y2="8" /></LegendItem>
      <LegendItem meaning="now">
        <line y1="-8" y2="8" stroke="var(--active)" stroke-width="4" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.name,
.sum {
  font-size: var(--stage-small);
}
.name {
  font-weight: 700;
}
.sum {
  text-anchor: end;
}
.slowdown {
  stroke: var(--ink);
  stroke-dasharray: 3 3;
}
.slot {
  stroke: var(--edge);
}
.owner,
.progress {
  fill: var(--on-value);
  text-anchor: middle;
}
</style>
