<script lang="ts">
import { formatInteger } from '#core/format.ts';
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ActionMenu from '#player/controls/ActionMenu.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawTunnel } from './draw.ts';
import { ADDED_BYTES, HOSTS, MTUS, PHYSICAL_MTU, TENANTS, tunnelEngine, VMS } from './engine.ts';

/** Two hosts with two tenants, and a packet's headers at each place on its path. */
const stage = getStage<typeof tunnelEngine>();
const { frame } = $derived(stage);
const { packet, mtu } = $derived(frame.state);
const wireBytes = $derived(packet && packet.place !== 'sent' ? packet.bytes + ADDED_BYTES : 0);

const SENDS = [false, true].flatMap((isFull) =>
  TENANTS.map(
    ({ name }, tenant) =>
      [{ type: 'send', tenant, isFull }, `${name}: send ${isFull ? 'large' : 'small'}`] as const,
  ),
);
const formatBytes = (bytes: number): string => `${formatInteger(bytes)} bytes`;

describePicture(() => ({
  Tenants: TENANTS.map(({ name, vni }) => `${name}: VNI ${vni}, with the VMs ${VMS.join(' and ')}`),
  Packet:
    packet &&
    `Tenant ${TENANTS[packet.tenant]!.name}, ${formatBytes(packet.bytes)}, ${packet.place}`,
  'Outer addresses': wireBytes > 0 && HOSTS.join(' to '),
}));
</script>

<SketchStage
  draw={(canvas) => drawTunnel(canvas, frame.state)}
  height={390}
  narrowHeight={382}
  keys={[
    { paint: 'a', meaning: 'tenant A' },
    { paint: 'b', meaning: 'tenant B' },
    { paint: 'data', meaning: 'outer header' },
    { paint: 'active', meaning: 'packet' },
  ]}
>
  {#snippet panel()}
    <Moves actions={SENDS} columns={2} />
    <ActionMenu
      label="VMs’ MTU"
      options={MTUS.map(formatBytes)}
      selected={MTUS.indexOf(mtu)}
      toAction={(i) => ({ type: 'set-mtu', mtu: MTUS[i] })}
    />
    <CompareBars
      title="Packet size"
      bars={[
        { name: 'Outer IP packet', value: wireBytes, isCurrent: true },
        { name: 'Physical limit (MTU)', value: PHYSICAL_MTU },
      ]}
      max={PHYSICAL_MTU + ADDED_BYTES}
      format={formatBytes}
    />
    <div style:margin-top="8px">
      <b>VTEP:</b> the tunnel’s endpoint.<br /><b>VNI:</b> a virtual network’s number.
    </div>
  {/snippet}
</SketchStage>
