<script lang="ts">
import Menu from '#drawing/controls/Menu.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { isSettled } from '../engine/connect.ts';
import { createNetState } from '../engine/net/start.ts';
import { advance } from '../engine/net/step.ts';
import { buildPairTopology } from '../engine/pair-topology.ts';
import { getSetting, SETTING_LABELS, type switchesEngine } from '../engine/switches/engine.ts';
import { getFullCast } from './network/cast.ts';
import type { NetFrame } from './network/history.ts';
import NetworkLegend from './network/NetworkLegend.svelte';
import NetworkPicture from './network/NetworkPicture.svelte';

/** Two routers that a reader sets up, and whether the machines behind them get through. */
const stage = getStage<typeof switchesEngine>();
const { frame, controller } = $derived(stage);
const now = $derived(frame.state);
const isConnected = $derived(now.path !== null && now.path !== 'relayed');

const SIDES = ['a', 'b'] as const;
const AXES = ['mapping', 'filtering'] as const;
const VALUES = ['endpoint-independent', 'address-dependent', 'address-and-port-dependent'] as const;

/** The hosts' attempt to connect under these settings, which ends without a packet in the picture. */
const attempt = $derived.by((): readonly NetFrame[] => {
  const frames: NetFrame[] = [];
  let net = createNetState(buildPairTopology(now.config), now.seed);
  while (!isSettled(net)) {
    const { state, events } = advance(net);
    net = state;
    frames.push({ state: { net }, events });
  }
  return [...frames, { state: { net: { ...net, queue: [] } }, events: [] }];
});
const cast = $derived({
  ...getFullCast({ ...now, net: attempt[0]!.state.net }),
  kinds: {},
  showsIdleRelay: false,
});

describePicture(() => ({
  'Direct connection': isConnected ? 'yes' : 'no',
}));
</script>

<NetworkPicture frames={attempt} index={attempt.length - 1} {cast} panelPlace="below" isPanelBrief>
  {#snippet legend()}<NetworkLegend />{/snippet}
  {#snippet panel()}
    <div class="routers">
      {#each SIDES as side (side)}
        <fieldset disabled={!controller}>
          <legend>{side.toUpperCase()}’s router</legend>
          {#each AXES as axis (axis)}
            <Menu
              label="{side.toUpperCase()}’s router"
              labelPlace="hidden"
              data-name="{side}-{axis}"
              options={VALUES.map((to) => [to, SETTING_LABELS[axis][to]] as const)}
              value={getSetting(now, side, axis)}
              onchange={(to) => controller?.act({ type: 'set', side, axis, to })}
            />
          {/each}
        </fieldset>
      {/each}
    </div>
  {/snippet}
</NetworkPicture>

<style>
.routers {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 150px), 1fr));
  gap: 10px;
}
fieldset {
  display: grid;
  gap: 6px;
  min-width: 0;
  margin: 0;
  padding: 6px 0 0;
  border: 0;
}
legend {
  font-weight: 700;
}
</style>
