<script lang="ts">
import Axis from '#drawing/Axis.svelte';
import Block from '#drawing/Block.svelte';
import Button from '#drawing/controls/Button.svelte';
import ButtonRow from '#drawing/controls/ButtonRow.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Machine from '#drawing/Machine.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import { createXScale } from '#drawing/scale.ts';
import Value from '#drawing/Value.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { rivalMayCommit } from '../engine/lease/engine.ts';
import { type ReadAction, type readEngine, ticksToSeconds } from '../engine/lease/read.ts';
import FullDiskPanel from './FullDiskPanel.svelte';
import LeasePanel from './LeasePanel.svelte';
import {
  type Bar,
  createLeaseBar,
  createLeaseGuardBars,
  createRivalBars,
  findStaleInterval,
  getAxisSeconds,
  getClockPeriod,
  listHeartbeatTimes,
} from './reads-view.ts';

/** Timeline of the old and the new leader, each with its own clock. */
const stage = getStage<typeof readEngine>();
const { frame, frames, scenario, controller } = $derived(stage);
const past = $derived(frames.slice(0, frame.index + 1));
const now = $derived(past.at(-1)!.state);
const { config, lease, answer } = $derived(now);
const stale = $derived(findStaleInterval(past));
/** Whether this is a challenge, in which action buttons replace the LeaseGuard lane. */
const isGame = $derived(!scenario.configSchema);
/** Latest second to display in a challenge, where waiting is unbounded. */
const last = $derived(
  isGame ? Math.max(createLeaseBar(now).to, ticksToSeconds(config, lease.now)) : 0,
);
const axisSeconds = $derived(Math.max(getAxisSeconds(config), 1.2 * last));
/** Whether A’s disk is full, in which case the scenario needs no read. */
const isFullDisk = $derived(config.sends !== undefined);
const exited = $derived(config.sends === 'nothing');
const beats = $derived(listHeartbeatTimes(past));
const clock = interpolate(() => ticksToSeconds(config, lease.now));

/** Vertical sizes are CSS pixels; horizontal ones are shares of the time axis. */
const BAR_HEIGHT = 30;
const LANES = { a: 46, b: 128, guard: 210 } as const;
const END = 256;
const xScale = $derived(createXScale(0, axisSeconds));
/** The seconds that a clock shows, which runs slow or fast. */
const createClockScale = (owner: 'A' | 'others') =>
  createXScale(0, axisSeconds / getClockPeriod(config, owner));

const MOVES: readonly ReadAction[] = [
  { type: 'tick' },
  { type: 'send' },
  { type: 'take', server: 1 },
  { type: 'take', server: 2 },
  { type: 'hear', server: 1 },
  { type: 'hear', server: 2 },
  { type: 'stand' },
  { type: 'vote' },
  { type: 'lead' },
  { type: 'read' },
];

describePicture(() => {
  const time = ticksToSeconds(config, lease.now);
  const format = ({ text, suffix = '', from, to }: Bar) =>
    `${text}${suffix}, from ${from.toFixed(1)} s to ${to.toFixed(1)} s`;
  return {
    Time: `${time.toFixed(1)} s`,
    'Server A': exited ? 'has exited' : format(createLeaseBar(now)),
    'A’s answer to the read':
      answer && (answer === 'asks' ? 'checks the quorum first' : 'the old value'),
    'Stale reads': stale && 'possible',
    'Server B': createRivalBars(past, axisSeconds).map(format),
  };
});
</script>

{#snippet head(name: string, y: number, isLeader: boolean, isSilent = false)}
  <g class="lane-label">
    <g transform="translate(0 {y + BAR_HEIGHT / 2})">
      <Machine width={42} isHeadOnly {isLeader} {isSilent} gaze={[0.9, 0]} />
    </g>
    <text class="strong" x="32" y={y + BAR_HEIGHT / 2 + 6}>{name}</text>
  </g>
{/snippet}

{#snippet bars(list: readonly Bar[], y: number)}
  {#each list as { name, tone, from, to, text, suffix } (name)}
    <Block {name} {tone} x={xScale(from)} width={xScale(to - from)} {y} height={BAR_HEIGHT} />
    <svg x={xScale(from)} {y} overflow="visible">
      <text class="in {tone}" data-shared-id="{name} text" x="9" y="21">
        {text}<tspan class="more">{suffix}</tspan>
      </text>
    </svg>
  {/each}
{/snippet}

<Stage
  height={isGame ? 292 : END + 14}
  hasLaneNames
  overlay={controller && isGame ? moves : undefined}
  panelWidth={340}
  panel={isGame ? undefined : numbers}
  legend={isGame ? undefined : isFullDisk ? heartbeatLegend : legend}
>
  {#snippet picture()}
    <!-- The line passes behind the bars, so that it does not cross their labels. -->
    <line
      class="now"
      x1={xScale(clock())}
      x2={xScale(clock())}
      y1="20"
      y2={isGame ? LANES.b + BAR_HEIGHT + 4 : END}
    />
    {@render head('A', LANES.a, answer !== 'asks' && !exited, exited)}
    {#if isFullDisk}<g class="lane-label">
        <text class="full" x="-21" y={LANES.a + 56}>disk full</text>
      </g>{/if}
    {@render head('B', LANES.b, lease.rival === 'leads')}
    {#if !exited}{@render bars([createLeaseBar(now)], LANES.a)}{/if}
    {#if stale}
      <rect
        class="stale"
        data-shared-id="stale"
        data-motion-phase="2"
        x={xScale(stale.from)}
        width={xScale(stale.to - stale.from)}
        y={LANES.a}
        height={BAR_HEIGHT}
      />
    {/if}
    {#each beats as beat, i (beat)}
      {const began = $derived(beats[i - 1] ?? 0)}
      <rect
        class="cut"
        data-shared-id="wait until {beat}"
        x={xScale(began)}
        width={xScale(beat - began)}
        y={LANES.b}
        height={BAR_HEIGHT}
        rx="2"
      />
      <svg x={xScale(beat)} y={LANES.a + BAR_HEIGHT + 5} overflow="visible">
        <path class="beat" data-shared-id="heartbeat {beat}" d="M0 0V40M-6 32L0 41L6 32" />
      </svg>
    {/each}
    {#if beats.length > 0}<svg x={xScale(beats.at(-1)!)} overflow="visible">
        <text class="small wide" data-shared-id="heartbeat text" x="10" y="104">heartbeat</text>
      </svg>{/if}
    {@render bars(createRivalBars(past, axisSeconds), LANES.b)}
    {#if !isGame}
      <g>
        <text class="label name" x="-12" y={LANES.guard + 13} text-anchor="end">
          {isFullDisk ? 'with' : 'B, with'}
        </text>
        <text class="label name" x="-12" y={LANES.guard + 30} text-anchor="end">LeaseGuard</text>
        {@render bars(createLeaseGuardBars(config, axisSeconds), LANES.guard)}
      </g>
    {/if}
    {#if !isFullDisk}
      {#each [LANES.a, LANES.b] as y, i (y)}
        {const isNew = $derived(i === 1 && rivalMayCommit(lease))}
        <SharedElement name="held by {'AB'[i]}" x="100%" y={y + BAR_HEIGHT / 2} isDelayed={isNew}>
          <g transform="translate(-20 0)"><Value colour={isNew ? 'green' : 'blue'} size={30} /></g>
        </SharedElement>
      {/each}
      <text class="small" x="100%" dx="-20" y="36" text-anchor="middle">x</text>
    {/if}
    <svg x={xScale(clock())} overflow="visible">
      <text class="small" y="13" text-anchor="middle">now</text>
    </svg>
    {#if !isFullDisk}<Axis scale={createClockScale('A')} y={LANES.a + BAR_HEIGHT + 4} />{/if}
    <Axis scale={createClockScale('others')} y={LANES.b + BAR_HEIGHT + 4} />
    {#if answer}
      <SharedElement
        name="answer"
        from="held by A"
        x={xScale(ticksToSeconds(config, lease.now))}
        y={LANES.a + BAR_HEIGHT / 2}
      >
        <g transform="translate(20 0)">
          {#if answer === 'asks'}<text class="asks" y="6">checks quorum</text>
          {:else}<Value colour="blue" size={28} />{/if}
        </g>
      </SharedElement>
    {/if}
  {/snippet}
</Stage>

{#snippet heartbeatLegend()}
  <Legend colours={[['calm', 'B’s election timer']]}>
    <li>Arrow: heartbeat</li>
    <li>Axis: seconds</li>
  </Legend>
{/snippet}

{#snippet legend()}
  <Legend
    colours={[
      ['danger', 'stale reads possible'],
      ['blue', 'old value of x'],
      ['green', 'new value of x'],
    ]}
  >
    <li>Axes: seconds on each server’s own clock</li>
  </Legend>
{/snippet}

{#snippet numbers()}
  {#if isFullDisk}<FullDiskPanel {config} {controller} />{:else}<LeasePanel
      {config}
      {controller}
    />{/if}
{/snippet}

{#snippet moves()}
  <section class="tools">
    <ButtonRow columns={5}>
      {#each MOVES as move (JSON.stringify(move))}
        <Button
          isMain={move.type === 'read'}
          aria-disabled={scenario.engine.refusalReason(now, move) !== null}
          onclick={() => controller?.act(move)}
        >
          {scenario.engine.describe(now, move)}
        </Button>
      {/each}
    </ButtonRow>
  </section>
{/snippet}

<style>
.lane-label {
  translate: calc(34px - var(--names));
}
.in {
  font-size: 15px;
  font-weight: 650;
}
.in.fresh {
  fill: var(--on-fresh);
}
.in.calm {
  fill: var(--on-calm);
}
.in.active {
  fill: var(--on-active);
}
.full {
  fill: var(--danger-ink);
  font-size: 13px;
  font-weight: 700;
}
.cut {
  fill: none;
  stroke: var(--edge);
  stroke-width: 1.5;
  stroke-dasharray: 3 4;
}
.beat {
  fill: none;
  stroke: var(--ink);
  stroke-width: 2;
}
.stale {
  fill: var(--danger);
}
.asks {
  font-weight: 700;
}
.now {
  stroke: var(--ink);
  stroke-width: 2.5;
}
.tools {
  position: absolute;
  inset: auto 0 0 calc(-1 * var(--names));
}
@container (max-width: 559px) {
  .lane-label {
    translate: calc(21px - var(--names));
  }
  .in {
    font-size: 14px;
  }
  .wide {
    display: none;
  }
  .tools {
    font-size: 13px;
  }
}
@container (max-width: 339px) {
  .more {
    display: none;
  }
}
</style>
