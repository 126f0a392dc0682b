<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import DataCell from '#drawing/DataCell.svelte';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import LadderDiagram from '#drawing/sequence/LadderDiagram.svelte';
import SequenceKey from '#drawing/sequence/SequenceKey.svelte';
import { getStage } from '#player/stage-context.ts';
import { toStep } from './diagram.ts';
import { type dhcpEngine, FIRST_ADDRESS, getIdentifier, hasConflict, VM_NAMES } from './engine.ts';

/** The messages of two VMs and their server, above the addresses and the server's leases. */
const stage = getStage<typeof dhcpEngine>();
const { frame, frames } = $derived(stage);
const { config, bound, leases } = $derived(frame.state);
const isDuplicate = $derived(hasConflict(frame.state));

const LANE_WIDTH = 0.28;
const MAC_ADDRESSES = ['…:0a', '…:0b'] as const;
const getLane = (vm: number) => ({
  name: VM_NAMES[vm]!,
  detail: `ID ${getIdentifier(config, vm)}`,
  left: vm * (1 - LANE_WIDTH),
  right: LANE_WIDTH + vm * (1 - LANE_WIDTH),
});
const describeLease = (lease: string | undefined) =>
  lease && lease !== 'declined' ? `ID ${lease}` : (lease ?? 'free');
</script>

<Stage height={378}>
  {#snippet picture()}
    <LadderDiagram
      lanes={[getLane(0), { name: 'DHCP server', left: 0.5 }, getLane(1)]}
      steps={frames.map(toStep)}
      index={frame.index}
      rows={9}
      lastPreview={frames.findIndex(({ state }) => state.bound[0] !== null)}
      rowHeight={29}
    />
    <text class="small" x="50%" y="323" text-anchor="middle">Leases in 10.0.0.x</text>
    {#each [0, 1] as i (i)}
      <text
        class="small"
        x={toPercent(getLane(i).left + LANE_WIDTH / 2)}
        y="323"
        text-anchor="middle"
      >
        MAC {MAC_ADDRESSES[i]}
      </text>
      <DataCell
        title="IP address of {VM_NAMES[i]}"
        name="address {i}"
        left={getLane(i).left}
        width={LANE_WIDTH}
        y={329}
        height={48}
        tone={bound[i] ? (isDuplicate ? 'lost' : 'done') : 'empty'}
        heading={isDuplicate ? 'Duplicate' : 'IP address'}
        text={bound[i] ? `10.0.0.${bound[i]}` : 'none'}
      />
      <DataCell
        title="Lease {i + 1}"
        name="lease {i}"
        left={0.3}
        width={0.4}
        y={329 + 25 * i}
        height={23}
        tone={leases[i] ? 'data' : 'empty'}
        text=".{FIRST_ADDRESS + i}: {describeLease(leases[i])}"
      />
    {/each}
  {/snippet}
  {#snippet panel()}
    <StateTable
      columns={VM_NAMES}
      rows={[
        ['MAC address', ...MAC_ADDRESSES],
        ['Client identifier (ID)', getIdentifier(config, 0), getIdentifier(config, 1)],
      ]}
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['fresh', 'has an address'],
        ['calm', 'the server’s record'],
        ['danger', 'duplicate address'],
      ]}
    >
      <SequenceKey kind="planned" meaning="still to come" />
    </Legend>
  {/snippet}
</Stage>
