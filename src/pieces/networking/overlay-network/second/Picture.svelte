<script lang="ts">
import Cells from '#drawing/Cells.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import NodeLink from '#drawing/NodeLink.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  ADDED_BYTES,
  getGatewayRate,
  getNumber,
  getVmAddress,
  type OverlayState,
  type overlayEngine,
  RATES,
  THRESHOLDS,
} from './engine.ts';
import { createGraph } from './graph.ts';

/** A packet's two headers and its path, above the sending host's flows and routes. */
const stage = getStage<typeof overlayEngine>();
const { frame, previous } = $derived(stage);
const { config, packet, routes } = $derived(frame.state);

const TOTAL_RATE = RATES.reduce((sum, rate) => sum + rate);
const MENUS = {
  threshold: ['Offload above', THRESHOLDS.map((rate) => [rate, `${rate} kbit/s`] as const)],
} as const;

const hasOuter = $derived(packet !== null && packet.place !== 'destination');
const rates = $derived(
  RATES.map((rate) => {
    const isChosen = frame.action?.type === 'report' && rate > config.threshold;
    return { text: rate, tone: isChosen ? 'active' : 'plain' } as const;
  }),
);
const nextHops = $derived(
  RATES.map(
    (_, flow) =>
      ({
        text: routes.includes(flow) ? `H${getNumber(flow)}` : 'GW',
        tone: routes.includes(flow) ? 'done' : 'data',
      }) as const,
  ),
);
const listRows = (state: OverlayState) =>
  [
    ['Direct routes', `${state.routes.length} of ${RATES.length}`],
    ['Total traffic', `${TOTAL_RATE} kbit/s`],
    ['Through the gateway', `${getGatewayRate(state)} kbit/s`],
  ] as const;

describePicture(() => ({
  'VM 1’s flows': [
    ['To', 'Rate in kbit/s', 'Route'],
    ...RATES.map((rate, flow) => [
      `VM ${getNumber(flow)}`,
      rate,
      routes.includes(flow) ? 'direct' : 'through the gateway',
    ]),
  ],
}));
</script>

<Stage height={378}>
  {#snippet picture()}
    <text class="heading" y="12">The packet on the physical network</text>
    <DataCell
      title
      name="outer"
      left={0}
      width={0.5}
      y={19}
      height={44}
      tone={hasOuter ? 'active' : 'empty'}
      heading="Headers, +{ADDED_BYTES} bytes"
      text={hasOuter ? `to ${packet!.outer}` : packet ? 'removed' : 'none'}
    />
    <DataCell
      title
      name="inner"
      left={0.5}
      width={0.5}
      y={19}
      height={44}
      tone={packet ? 'plain' : 'empty'}
      heading={packet ? `Packet for VM ${getNumber(packet.flow)}` : 'VM 1’s packet'}
      text={packet ? `to ${getVmAddress(packet.flow)}` : 'none'}
    />
    <NodeLink title="Path of the packet" {...createGraph(frame.state, frame.action?.type)} />
    <text class="small" x="22%" y="152">
      {frame.action?.type === 'install' ? 'new route' : 'flow rates'}
    </text>
    <text class="heading" y="256">VM 1’s flows in kbit/s; threshold: {config.threshold}</text>
    <Cells
      title={null}
      name="rate"
      rows={[rates]}
      headings={RATES.map((_, flow) => `VM ${getNumber(flow)}`)}
      y={282}
      rowHeight={34}
    />
    <text class="heading" y="336">
      Host 1’s routes: {getGatewayRate(frame.state)} kbit/s through GW
    </text>
    <Cells title={null} name="route" rows={[nextHops]} y={344} rowHeight={34} />
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'send', flow: 0 }, 'Send to VM 2'],
        [{ type: 'send', flow: 7 }, 'Send to VM 9'],
      ]}
    />
    <ConfigMenus menus={MENUS} />
    <StateTable rows={listRows(frame.state)} previous={listRows(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['accent', 'path taken'],
        ['calm', 'GW: through the gateway'],
        ['fresh', 'H2: direct to host 2'],
      ]}
    />
  {/snippet}
</Stage>
