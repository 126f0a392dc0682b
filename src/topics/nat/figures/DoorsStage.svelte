<script lang="ts">
import Door from '../../../drawing/Door.svelte';
import Machine from '../../../drawing/Machine.svelte';
import Packet from '../../../drawing/Packet.svelte';
import { toPercent } from '../../../drawing/percent.ts';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import { interpolate } from '../../../player/interpolation.svelte.ts';
import type { StageProps } from '../../../player/stage.ts';
import { suggested } from '../door-scenarios.ts';
import {
  type DoorsAction,
  type DoorsState,
  leftOf,
  nameOf,
  OPEN,
  otherThan,
  rowOf,
  SIDES,
  type Side,
} from '../engine/doors/engine.ts';

/** Two machines, two walls, and a door in each; the reader throws the packets. */
const { frame, scenario, controller }: StageProps = $props();
const now = $derived(frame.state as DoorsState);
const { flight } = $derived(now);
/** A game does not say what is best. */
const best = $derived(scenario.opening ? JSON.stringify(suggested(now)) : '');
const MOVES: readonly DoorsAction[] = [
  { type: 'send', by: 'a' },
  { type: 'send', by: 'b' },
  { type: 'wait' },
];
/** The door whose table is open. */
let behind = $state<Side | null>(null);

/** CSS pixels down; across, shares of the width. */
const WIRE = 88;
const DOOR = { top: 52, height: 72 };
const WALLS = { a: 0.34, b: 0.66 } as const;
const BAR = 90;

const way = (side: Side) => (side === 'a' ? 1 : -1);
const seconds = { a: interpolate(() => leftOf(now, 'a')), b: interpolate(() => leftOf(now, 'b')) };
/** Where a packet came to rest: beside the machine that it reached, or before a shut door. */
const rest = $derived.by(() => {
  if (!flight) return null;
  const { by, fate } = flight;
  const to = otherThan(by);
  return fate !== 'dead'
    ? { x: to === 'a' ? '0%' : '100%', dx: 132 * way(to), y: WIRE }
    : { x: toPercent(WALLS[to]), dx: 52 * way(to), y: WIRE + 20 };
});
</script>

<Stage label={scenario.engine.caption(now, frame.events)} height={272} overlay={controller && presses}>
  {#snippet picture()}
    <line class="wire" x1="8%" x2="92%" y1={WIRE} y2={WIRE} />
    {#each SIDES as side (side)}
      {@const open = rowOf(now, side) !== null}
      <svg x={side === 'a' ? '0%' : '100%'} y={WIRE} overflow="visible">
        <g class="machine" data-shared-id="machine {side}">
          <g transform="translate({46 * way(side)})"><Machine width={92} gaze={[way(side) * 0.9, 0]}>
            <text class="peer" y="12" text-anchor="middle">{nameOf(side)}</text>
          </Machine></g>
        </g>
      </svg>
      <svg x={toPercent(WALLS[side])} overflow="visible">
        <rect class="wall" x="-7" width="14" y="4" height={DOOR.top - 4} />
        <rect class="wall" x="-7" width="14" y={DOOR.top + DOOR.height} height="44" />
        <g transform="translate(0 {DOOR.top})"><Door name="door {side}" {open} opensTo={side === 'a' ? 'right' : 'left'} height={DOOR.height} /></g>
        <text class="label" y="184" text-anchor="middle">{nameOf(side)}’s router</text>
        <text class="state" class:open data-shared-id="state {side}" data-motion-phase="2" y="201" text-anchor="middle">{#if open}<tspan class="more">{'open to '}</tspan>{nameOf(otherThan(side))}, {Math.ceil(seconds[side]() / 1000)} s{:else}shut{/if}</text>
        <rect class="well" x={-BAR / 2} width={BAR} y="207" height="6" rx="3" />
        <rect class="left" x={-BAR / 2} width={(BAR * seconds[side]()) / OPEN} y="207" height="6" rx="3" />
      </svg>
    {/each}
    {#if flight && rest}
      <g class="trail" data-shared-id="trail {flight.id}" data-motion-phase="2">
        {#each [0.17, 0.5] as share (share)}
          <svg x={toPercent(flight.by === 'a' ? share : 1 - share)} y={WIRE} overflow="visible"><Packet text="" width={60} height={34} direction={flight.by === 'a' ? 'right' : 'left'} state="trail" /></svg>
        {/each}
      </g>
      <SharedElement name="packet {flight.id}" x={rest.x} y={rest.y} from="machine {flight.by}">
        <g class="flown" class:in={flight.fate !== 'dead'} style:--way={way(flight.by)} transform="translate({rest.dx}) rotate({flight.fate !== 'dead' ? 0 : 14 * way(flight.by)})"><Packet text={nameOf(otherThan(flight.by))} width={60} height={34} direction={flight.by === 'a' ? 'right' : 'left'} state={flight.fate === 'arrived' ? 'moving' : 'lost'} /></g>
      </SharedElement>
    {/if}
  {/snippet}
  {#snippet panel()}
    {#if behind}
      {@const row = rowOf(now, behind)}
      <p aria-live="polite">
        <strong>The table of {nameOf(behind)}’s router</strong>
        {#if row}lets in <code>{row.remote}</code>, which is {nameOf(otherThan(behind))}, for {Math.ceil(leftOf(now, behind) / 1000)} seconds more. {nameOf(behind)}’s own packet wrote that row.{:else}has no row. Whoever comes from outside is a stranger.{/if}
      </p>
    {:else}
      <p class="aside">Press a door to read the table that is behind it.</p>
    {/if}
  {/snippet}
</Stage>

{#snippet presses()}
  <div>
    {#each SIDES as side (side)}
      <button type="button" data-name="door-{side}" aria-pressed={behind === side} aria-label="The table behind {nameOf(side)}’s door" style="left: calc({toPercent(WALLS[side])} - 52px); top: 4px; width: 104px; height: 170px" onclick={() => (behind = behind === side ? null : side)}></button>
    {/each}
  </div>
  <menu class="tools">
    {#each MOVES as move (JSON.stringify(move))}
      <li><button type="button" class="button" class:main={best === JSON.stringify(move)} onclick={() => controller?.act(move)}>{scenario.engine.describe(now, move)}</button></li>
    {/each}
  </menu>
{/snippet}

<style>
  .peer {
    font-size: 36px;
    font-weight: 750;
  }
  .label {
    font-weight: 700;
  }
  .state {
    font-size: 14px;
    fill: var(--danger-ink);
  }
  .state.open {
    fill: var(--fresh-ink);
  }
  .left {
    fill: var(--fresh);
  }
  menu {
    position: absolute;
    right: 0;
    bottom: 0;
    display: flex;
    gap: 8px;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  @container (max-width: 559px) {
    .machine {
      scale: 0.62;
    }
    .trail {
      display: none;
    }
    .in {
      translate: calc(var(--way) * 40px);
    }
    menu {
      left: 0;
    }
    li,
    li button {
      flex: 1;
      width: 100%;
    }
  }
  @container (max-width: 339px) {
    .more {
      display: none;
    }
  }
</style>
