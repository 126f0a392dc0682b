<script lang="ts">
import Door from '#drawing/Door.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import { provideFacts } from '#drawing/panel-outlet.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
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
const stage = getStage<typeof doorsEngine>();
const { frame, scenario, controller } = $derived(stage);
const now = $derived(frame.state);
const { lastPacket } = $derived(now);
/** Suggested action as JSON; empty in challenges, and while the story's button invites. */
const suggestedAction = $derived(
  scenario.opening && frame.index > 0 ? JSON.stringify(suggestAction(now)) : '',
);
const MOVES: readonly DoorsAction[] = [
  { type: 'send', by: 'a' },
  { type: 'send', by: 'b' },
  { type: 'wait' },
];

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

provideFacts(() =>
  SIDES.map((side) => ({
    name: `${formatSide(side)}’s firewall accepts`,
    value: findFilterRule(now, side)?.remote ?? 'nothing',
  })),
);

describePicture(() => ({
  ...Object.fromEntries(
    SIDES.map((side) => [
      `${formatSide(side)}’s firewall`,
      findFilterRule(now, side) ? `open to ${formatSide(getOtherSide(side))}` : 'closed',
    ]),
  ),
  'Last packet':
    lastPacket &&
    `from ${formatSide(lastPacket.by)}, ${lastPacket.fate === 'arrived' ? 'arrived' : 'not delivered'}`,
}));
</script>

<Stage height={218} panelWidth={330} isPanelBrief>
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
        <text class="label" y="184" text-anchor="middle">{formatSide(side)}’s firewall</text>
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
            )} s{:else}no entry{/if}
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
    <div class="columns">
      <table>
        <thead>
          <tr>
            <th scope="col">Table of</th><th scope="col">Accepts packets from</th><th scope="col">
              Expires
            </th>
          </tr>
        </thead>
        <tbody>
          {#each SIDES as side (side)}
            {@const row = findFilterRule(now, side)}
            <tr>
              <th scope="row">{formatSide(side)}’s firewall</th>
              <td class:address={row}>{row?.remote ?? 'no entry'}</td>
              <td>{row ? `${Math.ceil(getRemainingOpenMs(now, side) / 1000)} s` : ''}</td>
            </tr>
          {/each}
        </tbody>
      </table>
      {#if controller}
        <div class="moves by-hand">
          {#each MOVES as move (JSON.stringify(move))}
            <button
              type="button"
              class="button"
              class:main={suggestedAction === JSON.stringify(move)}
              onclick={() => controller.act(move)}
            >
              {scenario.engine.describe(now, move)}
            </button>
          {/each}
        </div>
      {/if}
    </div>
  {/snippet}
</Stage>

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
.columns {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 300px), 1fr));
  align-items: center;
  gap: 0 28px;
}
tr > * {
  height: 26px;
  white-space: nowrap;
}
td:nth-child(2) {
  width: 100%;
}
.address {
  font: 600 13px var(--mono);
}
.moves {
  display: flex;
  gap: 6px;
  margin: 6px 0 4px;
}
.button {
  flex: 1;
  padding: 0 6px;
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
}
@container (max-width: 339px) {
  .more {
    display: none;
  }
}
</style>
