<script lang="ts">
import Axis from '#drawing/Axis.svelte';
import Block from '#drawing/Block.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Machine from '#drawing/Machine.svelte';
import Stage from '#drawing/Stage.svelte';
import { createXScale } from '#drawing/scale.ts';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { estimateOutage, formatDuration } from '../engine/tuning/advice.ts';
import { getElapsedMs, PHASES, type Phase, type tuningEngine } from '../engine/tuning/engine.ts';
import TuningPanel from './TuningPanel.svelte';

/** Timeline of a leader failover; time 0 is the last heartbeat. */
const stage = getStage<typeof tuningEngine>();
const { frame, scenario, controller } = $derived(stage);
const now = $derived(frame.state);
const { tuning } = $derived(now);
const outage = $derived(estimateOutage(tuning));
const [earliest, latest] = $derived(outage.timeoutRange);
const elected = $derived(earliest + outage.election + outage.firstCommit);
/** End of the axis: past the longest timeout, with room for the last label. */
const end = $derived(2 * elected);
const clock = interpolate(() => getElapsedMs(now));
const isPast = (phase: Phase) => PHASES.indexOf(now.phase) >= PHASES.indexOf(phase);

/**
 * Vertical sizes are CSS pixels; horizontal ones are shares of the axis, which starts before A
 * fails.
 */
const BAR_HEIGHT = 34;
const LANES = { a: 46, b: 132 } as const;
const before = $derived(0.16 * end);
const at = $derived(createXScale(-before, end));
const beats = $derived(
  Array.from(
    { length: Math.min(40, Math.floor(before / tuning.heartbeat) + 1) },
    (_, i) => -i * tuning.heartbeat,
  ),
);
const share = (time: number) => time / (end + before);
/** Axis ticks, without those whose labels would overlap on a phone. */
const ticks = $derived([0, earliest, latest].filter((time) => time === 0 || share(time) > 0.2));

describePicture(() => ({
  'Server A': isPast('silent')
    ? 'crashed'
    : `leader, with a heartbeat every ${formatDuration(tuning.heartbeat)}`,
  'Server B': isPast('writes')
    ? 'leader, and writes resume'
    : isPast('leads')
      ? 'leader'
      : 'follower',
  'Election timeout': `${formatDuration(earliest)} to ${formatDuration(latest)}`,
  'Time since the crash': isPast('silent') && formatDuration(getElapsedMs(now)),
}));
</script>

<Stage height={200} hasLaneNames panelPlace="below">
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'election timeout'],
        ['active', 'election and first commit'],
        ['fresh', 'writes succeed'],
      ]}
    >
      <li>Axis: time since the crash</li>
    </Legend>
  {/snippet}
  {#snippet picture()}
    <g class="lane-label">
      <g transform="translate(0 {LANES.a + BAR_HEIGHT / 2})">
        <Machine
          width={42}
          isHeadOnly
          isLeader={!isPast('leads')}
          isSilent={isPast('silent')}
          gaze={[0.9, 0]}
        />
      </g>
      <text class="strong" x="32" y={LANES.a + BAR_HEIGHT / 2 + 6}>A</text>
      <g transform="translate(0 {LANES.b + BAR_HEIGHT / 2})">
        <Machine width={42} isHeadOnly isLeader={isPast('leads')} gaze={[0.9, 0]} />
      </g>
      <text class="strong" x="32" y={LANES.b + BAR_HEIGHT / 2 + 6}>B</text>
    </g>
    {#each beats as beat (beat)}
      <svg x={at(beat)} y={LANES.a} overflow="visible">
        <rect
          class="beat"
          x="-2"
          height={BAR_HEIGHT}
          rx="2"
          style:--pitch="{100 * share(tuning.heartbeat)}%"
        />
      </svg>
    {/each}
    <svg x={at(0)} y={LANES.a} overflow="visible">
      <text class="annotation" data-shared-id="said" data-motion-phase="2" x="12" y="22">
        {isPast('silent') ? 'crashed' : `heartbeat every ${formatDuration(tuning.heartbeat)}`}
      </text>
    </svg>
    {#if isPast('silent')}
      <Block
        name="wait"
        tone="calm"
        x={at(0)}
        width={at(earliest - before)}
        y={LANES.b}
        height={BAR_HEIGHT}
      />
      {#if share(earliest) > 0.25}<svg x={at(0)} y={LANES.b} overflow="visible">
          <text class="in" data-shared-id="wait text" x="10" y="23">B waits</text>
        </svg>{/if}
    {/if}
    {#if isPast('leads')}
      <Block
        name="election"
        tone="active"
        x={at(earliest)}
        width={at(elected - earliest - before)}
        y={LANES.b}
        height={BAR_HEIGHT}
      />
    {/if}
    {#if isPast('writes')}
      <Block
        name="writes"
        tone="fresh"
        x={at(elected)}
        width={at(end - elected - before)}
        y={LANES.b}
        height={BAR_HEIGHT}
      />
      <svg x={at(elected)} y={LANES.b} overflow="visible">
        <text class="in writes" data-shared-id="writes text" x="12" y="23">
          writes<tspan class="more">{' resume'}</tspan>
        </text>
      </svg>
    {/if}
    <Axis
      scale={at}
      y={LANES.b + BAR_HEIGHT + 6}
      {ticks}
      format={(time) => `${formatDuration(time)}${time === latest ? ' at most' : ''}`}
    />
    <line class="now" x1={at(clock())} x2={at(clock())} y1="22" y2={LANES.b + BAR_HEIGHT + 4} />
    <svg x={at(clock())} overflow="visible">
      <text class="small" y="15" text-anchor="middle">now</text>
    </svg>
  {/snippet}
  {#snippet panel()}
    <TuningPanel {tuning} {scenario} {controller} />
  {/snippet}
</Stage>

<style>
.lane-label {
  translate: calc(34px - var(--names));
}
.beat {
  width: clamp(1px, var(--pitch) / 2, 4px);
  fill: var(--active-line);
}
.annotation {
  fill: var(--soft);
}
.in {
  font-weight: 650;
  fill: var(--on-calm);
}
.in.writes {
  fill: var(--on-fresh);
}
.now {
  stroke: var(--ink);
  stroke-width: 2.5;
}
@container (max-width: 559px) {
  .lane-label {
    translate: calc(21px - var(--names));
  }
}
@container (max-width: 339px) {
  .more {
    display: none;
  }
}
</style>
