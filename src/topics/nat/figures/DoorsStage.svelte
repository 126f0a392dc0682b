<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import ButtonRow from '#drawing/controls/ButtonRow.svelte';
import { getStage } from '#player/stage-context.ts';
import { carryPacket, type DoorsAction, type doorsEngine, SIDES } from '../engine/doors/engine.ts';
import { suggestAction } from '../scenarios/door.ts';
import type { NetFrame } from './network/history.ts';
import MappingTables from './network/MappingTables.svelte';
import NetworkLegend from './network/NetworkLegend.svelte';
import NetworkPicture from './network/NetworkPicture.svelte';
import { createTables } from './network/tables.ts';

/** Two hosts behind stateful firewalls; the reader sends the packets. */
const stage = getStage<typeof doorsEngine>();
const { frame, frames, scenario, controller } = $derived(stage);

const MOVES: readonly DoorsAction[] = [
  { type: 'send', by: 'a' },
  { type: 'send', by: 'b' },
  { type: 'wait' },
];

/** The frames with the hops of their packets, which the engine's events leave out. */
const run = $derived(
  frames.map(({ state, action }, i): NetFrame => {
    if (action?.type !== 'send') return { state, events: [{ kind: 'wait' }] };
    return { state, events: carryPacket(frames[i - 1]!.state, action.by).hops };
  }),
);
const topology = $derived(frame.state.net.topology);
const cast = $derived({ topology, hosts: SIDES, servers: [], kinds: {} });
/** Suggested action as JSON; empty in challenges, and while the story's button invites. */
const suggestedAction = $derived(
  scenario.opening && frame.index > 0 ? JSON.stringify(suggestAction(frame.state)) : '',
);
</script>

<NetworkPicture frames={run} index={frame.index} {cast} panelPlace="below" isPanelBrief>
  {#snippet legend()}<NetworkLegend holeName="open port" />{/snippet}
  {#snippet panel()}
    <div class="inset">
      <MappingTables tables={createTables(run, frame.index, cast, 1)} rowCount={1} />
    </div>
    {#if controller}
      <div class="moves by-hand">
        <ButtonRow>
          {#each MOVES as move (JSON.stringify(move))}
            <Button
              isMain={suggestedAction === JSON.stringify(move)}
              onclick={() => controller.act(move)}
            >
              {scenario.engine.describe(frame.state, move)}
            </Button>
          {/each}
        </ButtonRow>
      </div>
    {/if}
  {/snippet}
</NetworkPicture>

<style>
.inset {
  margin: -4px -8px;
}
.moves {
  margin: 8px 0 2px;
}
</style>
