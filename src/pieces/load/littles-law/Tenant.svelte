<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import type { observeTenants } from './engine.ts';
import { SLOTS } from './model.ts';

/** Card with the slots that a tenant needs, and with how much of its limit it uses. */
interface Props {
  tenant: ReturnType<typeof observeTenants>[number];
  /** Concurrency limit; 0 if the tenant has only the rate limit. */
  limit: number;
  /** Left edge, as a fraction of the picture's width. */
  left: number;
  fill: string;
}
const { tenant, limit, left, fill }: Props = $props();
const { name, rate, duration, demand, running, queued, rejected } = $derived(tenant);

const RATE_LIMIT = 50;
const [WIDTH, PADDING] = [0.492, 0.016];
const GAUGE_WIDTH = WIDTH - 2 * PADDING;
const x = $derived(toPercent(left + PADDING));
const used = $derived(limit ? (running + queued) / limit : rate / RATE_LIMIT);

describePicture(() => ({
  [`Slots that tenant ${name} needs`]: `${rate} requests per second × ${duration / 1000} s = ${demand}, of ${SLOTS} in the pool`,
}));
</script>

<rect class="card" x={toPercent(left)} y="0" width={toPercent(WIDTH)} height="102" rx="5" />
<text class={['name', { wrong: demand > SLOTS }]} {x} y="18">
  Tenant {name} needs {demand}
  {demand === 1 ? 'slot' : 'slots'}
</text>
<text {x} y="35">
  {rate}<tspan class="is-wide-only">{' '}requests</tspan>/s × {duration / 1000} s = {demand}
</text>
<text {x} y="58">
  {#if limit}
    {running + queued} in flight, limit {limit}
  {:else}
    {rate} per second, limit {RATE_LIMIT}
  {/if}
</text>
<rect class="gauge" {x} y="64" width={toPercent(GAUGE_WIDTH)} height="12" rx="2" />
<rect {x} y="64" width={toPercent(GAUGE_WIDTH * used)} height="12" rx="2" {fill} />
<text class={{ wrong: rejected > 0 }} {x} y="94">
  {rejected > 0 ? `✕ ${rejected} rejected by the limit` : 'none rejected'}
</text>

<style>
.card {
  fill: var(--card);
}
.gauge {
  fill: var(--tint);
}
text {
  font-size: var(--stage-small);
}
.name {
  font-weight: 700;
}
</style>
