<script lang="ts">
import { scaleLinear } from 'd3-scale';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { type AcmeState, LIFETIME_DAYS, listDaysLeft } from './engine.ts';

/** The lifetime of each server's certificate on an axis of days, with a pointer for today. */
const { site, y }: { site: AcmeState; y: number } = $props();

const DAYS = [0, 30, 60, 90, 120, 150];
const scale = scaleLinear([0, 150], [0.05, 0.95]);
const [plotLeft, plotRight] = scale.range() as [number, number];
const BAR_PX = 20;
const getX = (day: number) => toPercent(scale(day));

function describeBar(server: string, daysLeft: number | undefined) {
  if (daysLeft === undefined) return { tone: 'empty', text: `${server}: no certificate` } as const;
  return daysLeft > 0
    ? ({ tone: 'done', text: `${server}: ${daysLeft} days left` } as const)
    : ({ tone: 'lost', text: `${server}: expired` } as const);
}

const bars = $derived(
  ['Server A', 'Server B'].slice(0, site.servers).map((name, i) => {
    const daysLeft = listDaysLeft(site)[i];
    const expiry = site.day + (daysLeft ?? LIFETIME_DAYS);
    const left = scale(expiry - LIFETIME_DAYS);
    const width = Math.min(plotRight, scale(expiry)) - left;
    return { name, left, width, y: y + 18 + i * (BAR_PX + 2), ...describeBar(name, daysLeft) };
  }),
);

describePicture(() => ({
  [`Certificates on day ${site.day}`]: bars.map(({ text }) => text),
}));
</script>

<rect
  class="well"
  x={getX(0)}
  y={y + 18}
  width={toPercent(plotRight - plotLeft)}
  height={2 * BAR_PX + 2}
  rx="3"
/>
{#each bars as bar (bar.name)}<DataCell {...bar} height={BAR_PX} />{/each}
{#each DAYS as day (day)}
  <text class="small" x={getX(day)} y={y + 75} text-anchor="middle">
    {day === 0 ? 'day 0' : day}
  </text>
{/each}
<text class="today" data-shared-id="today" x={getX(site.day)} dx="-6" y={y + 13}>▼ today</text>

<style>
.today {
  font-size: var(--stage-small);
  font-weight: 700;
}
</style>
