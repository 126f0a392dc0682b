<script lang="ts">
import Door from '#drawing/Door.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  getSetting,
  SETTING_LABELS,
  type SwitchesAction,
  type switchesEngine,
} from '../engine/switches/engine.ts';

/** Two routers that a reader sets up, and whether the machines behind them get through. */
const stage = getStage<typeof switchesEngine>();
const { frame, controller } = $derived(stage);
const now = $derived(frame.state);
const isConnected = $derived(now.path !== null && now.path !== 'relayed');

const SIDES = ['a', 'b'] as const;
const AXES = ['mapping', 'filtering'] as const;
const VALUES = ['endpoint-independent', 'address-dependent', 'address-and-port-dependent'] as const;
/** CSS pixels down. */
const WIRE_Y = 86;
const WALLS = { a: '34%', b: '66%' } as const;
const getDirection = (side: 'a' | 'b') => (side === 'a' ? 1 : -1);

function set(
  side: SwitchesAction['side'],
  axis: SwitchesAction['axis'],
  select: HTMLSelectElement,
) {
  controller?.act({ type: 'set', side, axis, to: select.value as SwitchesAction['to'] });
  // Resets the control if the action was refused.
  select.value = getSetting(now, side, axis);
}

describePicture(() => ({
  'Direct connection': isConnected ? 'yes' : 'no',
}));
</script>

<Stage height={176}>
  {#snippet picture()}
    <line class="wire" x1="8%" x2="92%" y1={WIRE_Y} y2={WIRE_Y} />
    {#each SIDES as side (side)}
      <svg x={side === 'a' ? '0%' : '100%'} y={WIRE_Y} overflow="visible">
        <g transform="translate({28 * getDirection(side)})">
          <Machine width={56} gaze={[getDirection(side) * 0.9, 0]}>
            <text class="strong" y="8" text-anchor="middle">{side.toUpperCase()}</text>
          </Machine>
        </g>
      </svg>
      <svg x={WALLS[side]} overflow="visible">
        <rect class="wall" x="-6" width="12" y="6" height="54" />
        <rect class="wall" x="-6" width="12" y="112" height="54" />
        <g transform="translate(0 60)">
          <Door
            name="door {side}"
            open={isConnected}
            opensTo={side === 'a' ? 'right' : 'left'}
            height={52}
          />
        </g>
      </svg>
    {/each}
    <svg x={isConnected ? '84%' : '50%'} y={isConnected ? WIRE_Y : WIRE_Y + 14} overflow="visible">
      <g data-shared-id="packet">
        <Packet text="B" width={56} height={34} state={isConnected ? 'moving' : 'lost'} />
      </g>
    </svg>
  {/snippet}
  {#snippet panel()}
    <div class="routers">
      {#each SIDES as side (side)}
        <fieldset disabled={!controller}>
          <legend>{side.toUpperCase()}’s router</legend>
          {#each AXES as axis (axis)}
            <select
              data-name="{side}-{axis}"
              aria-label="{side.toUpperCase()}’s router"
              value={getSetting(now, side, axis)}
              onchange={(event) => set(side, axis, event.currentTarget)}
            >
              {#each VALUES as to (to)}<option value={to}>{SETTING_LABELS[axis][to]}</option>{/each}
            </select>
          {/each}
        </fieldset>
      {/each}
    </div>
  {/snippet}
</Stage>

<style>
.routers {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 300px), 1fr));
  gap: 10px 30px;
}
fieldset {
  margin: 0;
  padding: 0;
  border: 0;
}
legend {
  font-weight: 700;
}
select {
  width: 100%;
  min-height: 44px;
  margin-top: 6px;
}
</style>
