<script lang="ts">
import Door from '#drawing/Door.svelte';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import type { StageProps } from '#player/stage.ts';
import {
  type DoorsAction,
  type doorsEngine,
  findFilterRule,
  formatSide,
  getOtherSide,
  getRemainingOpenMs,
  RULE_TIMEOUT_MS,
  SIDES,
  type Side,
} from '../engine/doors/engine.ts';
import { suggestAction } from '../scenarios/door.ts';

/** Two hosts behind firewalls, drawn as walls with doors; the reader sends the packets. */
const { frame, scenario, controller }: StageProps<typeof doorsEngine> = $props();
const now = $derived(frame.state);
const { lastPacket } = $derived(now);
/** Suggested action as JSON; empty in challenges. */
const suggestedAction = $derived(scenario.opening ? JSON.stringify(suggestAction(now)) : '');
const MOVES: readonly DoorsAction[] = [
  { type: 'send', by: 'a' },
  { type: 'send', by: 'b' },
  { type: 'wait' },
];
/** The door whose table is open. */
let inspectedSide = $state<Side | null>(null);

/** CSS pixels down; across, shares of the width. */
const WIRE_Y = 88;
const DOOR = { top: 52, height: 72 };
const WALLS = { a: 0.34, b: 0.66 } as const;
const BAR = 90;

const getDirection = (side: Side) => (side === 'a' ? 1 : -1);
const seconds = {
  a: interpolate(() => getRemainingOpenMs(now, 'a')),
  b: interpolate(() => getRemainingOpenMs(now, 'b')),
};
/** Final position of the packet: beside the receiver, or before a shut door. */
const packetPosition = $derived.by(() => {
  if (!lastPacket) return null;
  const { by, fate } = lastPacket;
  const to = getOtherSide(by);
  return fate !== 'dead'
    ? { x: to === 'a' ? '0%' : '100%', dx: 132 * getDirection(to), y: WIRE_Y }
    : { x: toPercent(WALLS[to]), dx: 52 * getDirection(to), y: WIRE_Y + 20 };
});
</script>

<Stage height={272} overlay={controller && presses}>
  {#snippet picture()}
    <line class="wire" x1="8%" x2="92%" y1={WIRE_Y} y2={WIRE_Y} />
    {#each SIDES as side (side)}
      {@const open = findFilterRule(now, side) !== null}
      <svg x={side === 'a' ? '0%' : '100%'} y={WIRE_Y} overflow="visible">
        <g class="machine" data-shared-id="machine {side}">
          <g transform="translate({46 * getDirection(side)})">
            <Machine width={92} gaze={[getDirection(side) * 0.9, 0]}>
              <text class="peer" y="12" text-anchor="middle">{formatSide(side)}</text>
            </Machine>
          </g>
        </g>
      </svg>
      <svg x={toPercent(WALLS[side])} overflow="visible">
        <rect class="wall" x="-7" width="14" y="4" height={DOOR.top - 4} />
        <rect class="wall" x="-7" width="14" y={DOOR.top + DOOR.height} height="44" />
        <g transform="translate(0 {DOOR.top})">
          <Door
            name="door {side}"
            {open}
            opensTo={side === 'a' ? 'right' : 'left'}
            height={DOOR.height}
          />
        </g>
        <text class="label" y="184" text-anchor="middle">{formatSide(side)}’s router</text>
        <text
          class="state"
          class:open
          data-shared-id="state {side}"
          data-motion-phase="2"
          y="201"
          text-anchor="middle"
        >
          {#if open}<tspan class="more">{'open to '}</tspan>{formatSide(getOtherSide(side))}, {Math.ceil(
              seconds[side]() / 1000,
            )} s{:else}shut{/if}
        </text>
        <rect class="well" x={-BAR / 2} width={BAR} y="207" height="6" rx="3" />
        <rect
          class="left"
          x={-BAR / 2}
          width={(BAR * seconds[side]()) / RULE_TIMEOUT_MS}
          y="207"
          height="6"
          rx="3"
        />
      </svg>
    {/each}
    {#if lastPacket && packetPosition}
      <g class="trail" data-shared-id="trail {lastPacket.id}" data-motion-phase="2">
        {#each [0.17, 0.5] as share (share)}
          <svg
            x={toPercent(lastPacket.by === 'a' ? share : 1 - share)}
            y={WIRE_Y}
            overflow="visible"
          >
            <Packet
              text=""
              width={60}
              height={34}
              direction={lastPacket.by === 'a' ? 'right' : 'left'}
              state="trail"
            />
          </svg>
        {/each}
      </g>
      <SharedElement
        name="packet {lastPacket.id}"
        x={packetPosition.x}
        y={packetPosition.y}
        from="machine {lastPacket.by}"
      >
        <g
          class="flown"
          class:in={lastPacket.fate !== 'dead'}
          style:--way={getDirection(lastPacket.by)}
          transform="translate({packetPosition.dx}) rotate({lastPacket.fate !== 'dead'
            ? 0
            : 14 * getDirection(lastPacket.by)})"
        >
          <Packet
            text={formatSide(getOtherSide(lastPacket.by))}
            width={60}
            height={34}
            direction={lastPacket.by === 'a' ? 'right' : 'left'}
            state={lastPacket.fate === 'arrived' ? 'moving' : 'lost'}
          />
        </g>
      </SharedElement>
    {/if}
  {/snippet}
  {#snippet panel()}
    {#if inspectedSide}
      {@const row = findFilterRule(now, inspectedSide)}
      <p aria-live="polite">
        <strong>The table of {formatSide(inspectedSide)}’s router</strong>
        {#if row}lets in <code>{row.remote}</code>, which is {formatSide(
            getOtherSide(inspectedSide),
          )}, for {Math.ceil(getRemainingOpenMs(now, inspectedSide) / 1000)} seconds more. {formatSide(
            inspectedSide,
          )}’s own packet wrote that row.{:else}has no row. Whoever comes from outside is a
          stranger.{/if}
      </p>
    {:else}
      <p class="aside">Press a door to read the table that is behind it.</p>
    {/if}
  {/snippet}
</Stage>

{#snippet presses()}
  <div>
    {#each SIDES as side (side)}
      <button
        type="button"
        data-name="door-{side}"
        aria-pressed={inspectedSide === side}
        aria-label="The table behind {formatSide(side)}’s door"
        style="left: calc({toPercent(WALLS[side])} - 52px); top: 4px; width: 104px; height: 170px"
        onclick={() => (inspectedSide = inspectedSide === side ? null : side)}
      ></button>
    {/each}
  </div>
  <menu class="tools">
    {#each MOVES as move (JSON.stringify(move))}
      <li>
        <button
          type="button"
          class="button"
          class:main={suggestedAction === JSON.stringify(move)}
          onclick={() => controller?.act(move)}
        >
          {scenario.engine.describe(now, move)}
        </button>
      </li>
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
