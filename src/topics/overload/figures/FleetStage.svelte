<script lang="ts">
import { formatInteger } from '#core/format.ts';
import Slider from '#drawing/controls/Slider.svelte';
import Switch from '#drawing/controls/Switch.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { COPY_CAP, type FleetConfig, type fleetEngine, SERVER_COUNT } from '../engine/fleet.ts';
import { formatLatency, formatShare } from '../engine/latency.ts';
import { LOAD_RANGE } from '../scenarios/tail.ts';
import AttemptLegend from './AttemptLegend.svelte';
import AttemptTile from './AttemptTile.svelte';
import PictureSettings from './PictureSettings.svelte';

/** Twenty servers above their queues, the share of copies by second, and the response times. */
const stage = getStage<typeof fleetEngine>();
const { frame, controller } = $derived(stage);
const { config, samples, position } = $derived(frame.state);
const sample = $derived(samples[position]!);

const TILE = { size: 21, runningY: 36, queueY: 65, pitch: 23 };
const COPIES = { y: 170, height: 36 };
const TABLE = { y: 228, pitch: 22 };
const COLUMNS = [
  ['mean', 'mean'],
  ['p99', 'p99'],
  ['max', 'slowest'],
] as const;
const ROWS = [
  ['unhedged', 'Without hedging'],
  ['hedged', 'With hedging'],
] as const;
const ROUTINGS = [
  ['random', 'random'],
  ['two', 'two choices'],
  ['least', 'least connections'],
] as const;
const TOGGLES = [
  ['cancelsLoser', 'The slower attempt', 'stays queued', 'is cancelled'],
  ['isCapped', 'Hedged requests', 'unlimited', `at most ${100 * COPY_CAP}%`],
  ['isCopyNeverSlow', 'A hedged request is', 'sometimes slow', 'never slow'],
] as const;
const formatPercent = (percent: number): string => `${percent}%`;

function rerun(change: Partial<FleetConfig>): void {
  controller?.configure?.({ ...config, ...change });
}

describePicture(() => ({
  Servers: `${config.load}% utilization, ${formatInteger(sample.queuedCount)} requests queued`,
  'Requests hedged': formatShare(sample.copyShare),
  Latency: position > 0 && [
    ['Clients', ...COLUMNS.map(([, heading]) => heading)],
    ...ROWS.map(([row, name]) => [
      name,
      ...COLUMNS.map(([statistic]) => formatLatency(sample[row][statistic])),
    ]),
  ],
}));
</script>

<Stage height={326} settings={controller && switches}>
  {#snippet picture()}
    <text class="bold" y="14">{config.load}% utilization</text>
    <text x="100%" y="14" text-anchor="end">
      {formatInteger(sample.queuedCount)} queued
    </text>
    {#each sample.servers as tries, server (server)}
      <svg x={toPercent((server + 0.5) / SERVER_COUNT)} y="22" overflow="visible">
        <g class="server">
          <rect class="well" x="-12" y="52" width="24" height="73" rx="4" />
          <g transform="translate(0 24)"><Machine width={26} gaze={[0, 0.6]} /></g>
          {#each tries as { number, isAbandoned }, place (place)}
            <g
              transform="translate(0 {place === 0
                ? TILE.runningY
                : TILE.queueY + (place - 1) * TILE.pitch})"
            >
              <AttemptTile
                isRetry={number > 0}
                size={TILE.size}
                {isAbandoned}
                isRunning={place === 0}
              />
            </g>
          {/each}
        </g>
      </svg>
    {/each}
    <g class="results">
      <text class="soft" y={COPIES.y - 5}>requests hedged, per second</text>
      <text x="100%" y={COPIES.y - 5} text-anchor="end">
        {formatShare(sample.copyShare)} in total
      </text>
      {#each samples.slice(1) as { recentCopyShare }, second (second)}
        {const column = $derived({
          x: toPercent((second + 0.06) / (samples.length - 1)),
          width: toPercent(0.88 / (samples.length - 1)),
        })}
        {const height = $derived(
          second < position ? Math.max(1, COPIES.height * recentCopyShare) : 0,
        )}
        <rect class="well" {...column} {...COPIES} />
        <rect class="copies" {...column} y={COPIES.y + COPIES.height - height} {height} />
      {/each}
      {#each ROWS as [row, name], i (row)}
        <text class={{ heading: row === 'hedged' }} y={TABLE.y + (i + 1) * TABLE.pitch}>
          {name}
        </text>
      {/each}
      {#each COLUMNS as [statistic, heading], column (statistic)}
        {const x = $derived(toPercent(0.54 + 0.23 * column))}
        <text class="soft" {x} y={TABLE.y} text-anchor="end">{heading}</text>
        {#each ROWS as [row], i (row)}
          <text
            class={{ heading: row === 'hedged' }}
            {x}
            y={TABLE.y + (i + 1) * TABLE.pitch}
            text-anchor="end"
          >
            {position === 0 ? '–' : formatLatency(sample[row][statistic])}
          </text>
        {/each}
      {/each}
    </g>
  {/snippet}
  {#snippet overlay()}
    {#if controller}
      <PictureSettings>
        <Slider
          label="Load"
          {...LOAD_RANGE}
          step={5}
          value={config.load}
          format={formatPercent}
          onchange={(load) => rerun({ load })}
        />
        <Slider
          label="Both attempts slow"
          min={0}
          max={100}
          step={25}
          value={config.correlation}
          format={formatPercent}
          onchange={(correlation) => rerun({ correlation })}
        />
      </PictureSettings>
    {/if}
  {/snippet}
  {#snippet legend()}<AttemptLegend retry="hedged request" abandoned="no longer needed" />{/snippet}
</Stage>

{#snippet switches()}
  <div class="switches">
    <Switch
      label="Load balancing"
      options={ROUTINGS}
      value={config.routing}
      onchange={(routing) => rerun({ routing })}
    />
    {#each TOGGLES as [setting, label, off, on] (setting)}
      <Switch
        {label}
        options={[
          [false, off],
          [true, on],
        ]}
        value={config[setting]}
        onchange={(value) => rerun({ [setting]: value })}
      />
    {/each}
  </div>
  <p>
    One attempt in a hundred takes 200 ms instead of 10 ms. If the request itself is expensive, both
    of its attempts are slow.
  </p>
{/snippet}

<style>
.copies {
  fill: var(--danger);
}
.switches {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 24px;
}
/* Smaller servers leave room for a second row of sliders. */
@container (max-width: 639px) {
  .server {
    transform: scale(0.6);
  }
  .results {
    transform: translateY(-44px);
  }
}
</style>
