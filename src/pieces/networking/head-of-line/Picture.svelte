<script lang="ts">
import Cells from '#drawing/Cells.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { type downloadsEngine, LOSABLE } from './engine.ts';
import { getArrival, getStatus, getStream, PACKETS } from './model.ts';
import Receiver from './Receiver.svelte';

/** The same packets on the network, and at a TCP and a QUIC receiver. */
const stage = getStage<typeof downloadsEngine>();
const { frame } = $derived(stage);

const EDGES = { left: 0.05, right: 0.82 };
const MENUS = {
  lost: ['Lost packet', LOSABLE.map((packet) => [packet, `Packet ${packet}`] as const)],
} as const;

function getTone(packet: number) {
  const status = getStatus(frame.state, 'tcp', packet);
  if (status === 'expected') return 'dashed';
  if (status === 'missing') return 'lost';
  return getArrival(frame.state, packet) === frame.state.now ? 'active' : 'plain';
}

describePicture(() => ({
  Time: `${frame.state.now} ms`,
}));
</script>

<Stage height={358}>
  {#snippet picture()}
    <text class="heading" y="13">Packets 1 to 12, and their streams</text>
    <text class="small" x="100%" y="13" text-anchor="end">time</text>
    <text class="heading" data-shared-id="time" x="100%" y="43" text-anchor="end">
      {frame.state.now} ms
    </text>
    <Cells
      title={null}
      name="network"
      rows={[
        PACKETS.map((packet) => ({ text: getStream(frame.state, packet), tone: getTone(packet) })),
      ]}
      y={22}
      rowHeight={36}
      gap={0.005}
      {...EDGES}
    />
    <Receiver downloads={frame.state} protocol="tcp" y={90} {...EDGES} />
    <Receiver downloads={frame.state} protocol="quic" y={240} {...EDGES} />
  {/snippet}
  {#snippet panel()}
    <Moves columns={1} actions={[[{ type: 'lose' }, 'Lose the next packet']]} />
    <ConfigMenus menus={MENUS} />
    <p>A packet is due every 10 ms, from 50 ms on. Both receivers get the same packets.</p>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'arrives now'],
        ['card', 'arrived earlier'],
        ['danger', 'missing, or finished late'],
        ['calm', 'blocked in the receive buffer'],
        ['fresh', 'delivered on arrival'],
        ['blue', 'delivered after waiting'],
      ]}
      outlines={[['dashed', 'not yet due']]}
    />
  {/snippet}
</Stage>

<style>
.heading {
  font-size: 14px;
  font-weight: 700;
}
</style>
