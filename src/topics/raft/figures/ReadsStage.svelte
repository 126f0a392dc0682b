<script lang="ts">
import Axis from '../../../drawing/Axis.svelte';
import Block from '../../../drawing/Block.svelte';
import Machine from '../../../drawing/Machine.svelte';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import { createXScale } from '../../../drawing/scale.ts';
import Value from '../../../drawing/Value.svelte';
import { interpolate } from '../../../player/interpolation.svelte.ts';
import type { StageProps } from '../../../player/stage.ts';
import { rivalMayCommit } from '../engine/lease/engine.ts';
import { type ReadAction, secondsOf } from '../engine/lease/read.ts';
import LameDuckPanel from './LameDuckPanel.svelte';
import LeasePanel from './LeasePanel.svelte';
import {
  type Bar,
  guardedBars,
  heartbeats,
  leaseBar,
  pace,
  type ReadFrame,
  rivalBars,
  roomFor,
  staleStretch,
} from './reads-view.ts';

/** Two that lead, and the clock of each, on one axis of time. */
const { frame, frames, scenario, controller }: StageProps = $props();
const past = $derived((frames as readonly ReadFrame[]).slice(0, frame.index + 1));
const now = $derived(past.at(-1)!.state);
const { config, lease, answer } = $derived(now);
const stale = $derived(staleStretch(past));
/** In a game the reader does everything, and LeaseGuard gives way to the moves. */
const isGame = $derived(!scenario.opening);
/** Whoever plays may wait for as long as they like. */
const last = $derived(isGame ? Math.max(leaseBar(now).to, secondsOf(config, lease.now)) : 0);
const room = $derived(Math.max(roomFor(config), 1.2 * last));
/** A’s disk is full, and nobody has to read at all. */
const isLame = $derived(config.sends !== undefined);
const exited = $derived(config.sends === 'nothing');
const beats = $derived(heartbeats(past));
const clock = interpolate(() => secondsOf(config, lease.now));

/** CSS pixels down; across, shares of the time that there is room for. */
const BAR = 30;
const LANES = { a: 46, b: 128, guard: 210 } as const;
const END = 256;
const at = $derived(createXScale(0, room));
/** The seconds that a clock shows, which runs slow or fast. */
const clockOf = (who: 'A' | 'others') => createXScale(0, room / pace(config, who));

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
</script>

{#snippet head(name: string, y: number, isLeader: boolean, isSilent = false)}
  <g class="lane-label">
    <g transform="translate(0 {y + BAR / 2})"><Machine width={42} isHeadOnly {isLeader} {isSilent} gaze={[0.9, 0]} /></g>
    <text class="strong" x="32" y={y + BAR / 2 + 6}>{name}</text>
  </g>
{/snippet}

{#snippet bars(list: readonly Bar[], y: number)}
  {#each list as { name, tone, from, to, text, more } (name)}
    <Block {name} {tone} x={at(from)} width={at(to - from)} {y} height={BAR} />
    <svg x={at(from)} {y} overflow="visible"><text class="in {tone}" data-shared-id="{name} text" x="9" y="21">{text}<tspan class="more">{more}</tspan></text></svg>
  {/each}
{/snippet}

<Stage label={scenario.engine.caption(now, frame.events)} height={isGame ? 292 : END + 14} hasLaneNames overlay={controller && isGame ? moves : undefined} panel={isGame ? undefined : numbers}>
  {#snippet picture()}
    {@render head('A', LANES.a, answer !== 'asks' && !exited, exited)}
    {#if isLame}<g class="lane-label"><text class="full" x="-21" y={LANES.a + 56}>disk full</text></g>{/if}
    {@render head('B', LANES.b, lease.rival === 'leads')}
    {#if !exited}{@render bars([leaseBar(now)], LANES.a)}{/if}
    {#if stale}
      <rect class="stale" data-shared-id="stale" data-motion-phase="2" x={at(stale.from)} width={at(stale.to - stale.from)} y={LANES.a} height={BAR} />
    {/if}
    {#each beats as beat, i (beat)}
      {@const began = beats[i - 1] ?? 0}
      <rect class="cut" data-shared-id="wait until {beat}" x={at(began)} width={at(beat - began)} y={LANES.b} height={BAR} rx="2" />
      <svg x={at(beat)} y={LANES.a + BAR + 5} overflow="visible"><path class="beat" data-shared-id="heartbeat {beat}" d="M0 0V40M-6 32L0 41L6 32" /></svg>
    {/each}
    {#if beats.length > 0}<svg x={at(beats.at(-1)!)} overflow="visible"><text class="small wide" data-shared-id="heartbeat text" x="10" y="104">heartbeat</text></svg>{/if}
    {@render bars(rivalBars(past, room), LANES.b)}
    {#if !isGame}
      <g class="detail">
        <text class="label name" x="-12" y={LANES.guard + 13} text-anchor="end">{isLame ? 'with' : 'B, with'}</text>
        <text class="label name" x="-12" y={LANES.guard + 30} text-anchor="end">LeaseGuard</text>
        {@render bars(guardedBars(config, room), LANES.guard)}
      </g>
    {/if}
    {#if !isLame}
      {#each [LANES.a, LANES.b] as y, i (y)}
        {@const isNew = i === 1 && rivalMayCommit(lease)}
        <SharedElement name="held by {'AB'[i]}" x="100%" y={y + BAR / 2} isDelayed={isNew}><g transform="translate(-20 0)"><Value colour={isNew ? 'green' : 'blue'} size={30} /></g></SharedElement>
      {/each}
      <text class="small" x="100%" dx="-20" y="36" text-anchor="middle">x</text>
    {/if}
    <line class="now" x1={at(clock())} x2={at(clock())} y1="20" y2={isGame ? LANES.b + BAR + 4 : END} />
    <svg x={at(clock())} overflow="visible"><text class="small" y="13" text-anchor="middle">now</text></svg>
    {#if !isLame}<Axis scale={clockOf('A')} y={LANES.a + BAR + 4} />{/if}
    <Axis scale={clockOf('others')} y={LANES.b + BAR + 4} />
    {#if answer}
      <SharedElement name="answer" from="held by A" x={at(secondsOf(config, lease.now))} y={LANES.a + BAR / 2}>
        <g transform="translate(20 0)">
          {#if answer === 'asks'}<text class="asks" y="6">asks first</text>
          {:else}<Value colour="blue" size={28} />{/if}
        </g>
      </SharedElement>
    {/if}

  {/snippet}
</Stage>

{#snippet numbers()}
  {#if isLame}<LameDuckPanel {config} {scenario} play={controller} />{:else}<LeasePanel {config} {scenario} play={controller} />{/if}
{/snippet}

{#snippet moves()}
  <menu class="tools">
    {#each MOVES as move (JSON.stringify(move))}
      <li><button type="button" class="button" class:main={move.type === 'read'} aria-disabled={scenario.engine.refusalReason(now, move) !== null} onclick={() => controller?.act(move)}>{scenario.engine.describe(now, move)}</button></li>
    {/each}
  </menu>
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
  menu {
    position: absolute;
    inset: auto 0 0 calc(-1 * var(--names));
    display: grid;
    grid-template-columns: repeat(5, minmax(0, 1fr));
    gap: 6px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  menu button {
    width: 100%;
    padding-inline: 4px;
  }
  [aria-disabled='true'] {
    opacity: 0.55;
  }
  @container (max-width: 559px) {
    .lane-label {
      translate: calc(21px - var(--names));
    }
    .wide {
      display: none;
    }
    menu {
      gap: 4px;
    }
    menu button {
      padding-inline: 0;
      font-size: 13px;
    }
  }
  @container (max-width: 339px) {
    .more {
      display: none;
    }
  }
</style>
