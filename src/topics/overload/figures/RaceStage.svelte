<script lang="ts">
import { withCustomConfig } from '#core/engine.ts';
import Axis from '#drawing/Axis.svelte';
import Machine from '#drawing/Machine.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Switch from '#drawing/Switch.svelte';
import { createXScale } from '#drawing/scale.ts';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import type { StageProps } from '#player/stage.ts';
import { HEDGE_AFTER_MS } from '../engine/fleet.ts';
import { formatLatency } from '../engine/latency.ts';
import { getContents } from '../engine/measure.ts';
import type { RaceConfig, raceEngine } from '../scenarios/tail.ts';
import PictureSettings from './PictureSettings.svelte';
import TryLegend from './TryLegend.svelte';
import TryTile from './TryTile.svelte';

/** Two servers, each with its queue and a timeline of its work, below the first caller's wait. */
const { frame, scenario, controller }: StageProps<typeof raceEngine> = $props();
const { traces, config, now } = $derived(frame.state);
const trace = $derived(traces[0]!);
const request = $derived(trace.requests[0]!);
const getTime = interpolate(() => now);
const scale = $derived(createXScale(0, trace.settings.until));
const getSpan = (from: number, to: number) => ({
  x: scale(from),
  width: scale(Math.min(to, getTime()) - from),
});

const LANES = {
  top: 58,
  height: 104,
  machineX: -44,
  machineY: 46,
  workerY: 69,
  queueY: 27,
  workY: 58,
};
const AXIS_Y = LANES.top + 2 * LANES.height - 18;
/** Length of the shortest bar that has room for a label on a phone. */
const MIN_LABELLED_MS = 110;
const CAUSES = [
  ['server', 'the server'],
  ['question', 'the question'],
] as const;

async function setCause(cause: RaceConfig['cause']) {
  await controller?.open(withCustomConfig(scenario, { cause }));
  controller?.playToEnd('story');
}
</script>

<Stage height={322} hasLaneNames>
  {#snippet picture()}
    <text class="lane" x={LANES.machineX} y="41" text-anchor="middle">you</text>
    <rect class="well" y="24" width="100%" height="24" rx="4" />
    <rect class="followed" {...getSpan(0, request.endedAt)} y="24" height="24" rx="4" />
    {#if request.endedAt <= getTime()}
      <text class="lane" x="100%" dx="-8" y="16" text-anchor="end">
        took {formatLatency(request.endedAt)}
      </text>
    {/if}
    {#each [0, 1] as server (server)}
      {@const { running, queued } = getContents(trace, now, server)}
      <g transform="translate(0 {LANES.top + server * LANES.height})">
        <g transform="translate({LANES.machineX} {LANES.machineY})">
          <Machine width={50} gaze={[0.8, 0]} />
        </g>
        <rect class="well" y={LANES.queueY - 19} width="100%" height="40" rx="5" />
        <text class="small" x="100%" dx="-8" y={LANES.queueY + 5} text-anchor="end">its line</text>
        {#each trace.attempts.filter((each) => each.server === server && each.startedAt < getTime()) as attempt (attempt)}
          {@const { startedAt, leftAt } = attempt}
          {@const usefulUntil = Math.max(startedAt, Math.min(attempt.abandonedAt, leftAt))}
          <rect
            class={attempt.request === request ? 'followed' : 'work'}
            {...getSpan(startedAt, usefulUntil)}
            y={LANES.workY}
            height="22"
            rx="2"
          />
          {@const wastedMs = Math.min(leftAt, getTime()) - usefulUntil}
          {#if wastedMs > 0}<rect
              class="waste"
              {...getSpan(usefulUntil, leftAt)}
              y={LANES.workY}
              height="22"
              rx="2"
            />{/if}
          {#if wastedMs > MIN_LABELLED_MS}<text
              class="small"
              x={scale(usefulUntil)}
              dx="8"
              y={LANES.workY + 16}
            >
              work for nobody
            </text>{/if}
        {/each}
        {#each [...running, ...queued] as attempt (`${attempt.request.index}.${attempt.number}`)}
          {@const place = queued.indexOf(attempt)}
          <SharedElement
            name="try {attempt.request.index}.{attempt.number}"
            x={place < 0 ? LANES.machineX : 20 + 30 * place}
            y={place < 0 ? LANES.workerY : LANES.queueY}
          >
            <TryTile
              number={attempt.number + 1}
              isAbandoned={attempt.abandonedAt <= now}
              isRunning={place < 0}
              isFollowed={attempt.request === request}
            />
          </SharedElement>
        {/each}
      </g>
    {/each}
    <line class="timer" x1={scale(HEDGE_AFTER_MS)} x2={scale(HEDGE_AFTER_MS)} y1="4" y2="52" />
    <text x={scale(HEDGE_AFTER_MS)} dx="6" y="16">timer: {HEDGE_AFTER_MS} ms</text>
    <Axis {scale} y={AXIS_Y} ticks={[0, 100, 200]} format={(ms) => (ms === 0 ? '0' : `${ms} ms`)} />
  {/snippet}
  {#snippet overlay()}
    {#if controller}
      <PictureSettings>
        <Switch label="Slow because of" options={CAUSES} value={config.cause} onchange={setCause} />
      </PictureSettings>
    {/if}
  {/snippet}
  {#snippet legend()}<TryLegend />{/snippet}
</Stage>

<style>
.followed {
  fill: var(--accent);
}
.work {
  fill: var(--active);
  stroke: var(--active-line);
}
.waste {
  fill: none;
  stroke: var(--danger);
  stroke-width: 2;
  stroke-dasharray: 4 3;
}
.timer {
  stroke: var(--ink);
  stroke-width: 2;
}
</style>
