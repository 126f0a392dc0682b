<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import DataCell from '#drawing/DataCell.svelte';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import LadderDiagram from '#drawing/sequence/LadderDiagram.svelte';
import SequenceKey from '#drawing/sequence/SequenceKey.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { createDiagram } from './diagram.ts';
import type { migrationEngine } from './engine.ts';
import { getConnectionId, getPort } from './model.ts';

/** The client's packets before and after its address changes, above the servers' state. */
const stage = getStage<typeof migrationEngine>();
const { frame, frames } = $derived(stage);
const { config, change } = $derived(frame.state);
const { lanes, steps, rows, facts } = $derived(createDiagram(frames, frame));

const ROWS_HEIGHT_PX = 240;
/** Later arrows would give away the result. */
const LAST_PREVIEW = 4;
const PROTOCOL_MENU = [
  'Protocol',
  [
    ['quic', 'QUIC'],
    ['tcp', 'TCP'],
    ['sctp', 'SCTP'],
  ],
] as const;
const ROUTING_MENU = [
  'Balancer routes',
  [
    ['address', 'By address and port'],
    ['id', 'By connection ID'],
  ],
] as const;
</script>

<Stage height={342}>
  {#snippet picture()}
    <LadderDiagram
      {lanes}
      {steps}
      index={frame.index}
      {rows}
      rowHeight={ROWS_HEIGHT_PX / rows}
      lastPreview={LAST_PREVIEW}
    />
    {#each facts as [heading, text, tone], i (i)}
      <DataCell
        title
        name="fact {i}"
        left={i * 0.337}
        width={0.326}
        y={294}
        height={47}
        {heading}
        {text}
        {tone}
      />
    {/each}
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'move' }, 'Leave Wi-Fi'],
        [{ type: 'rebind' }, 'Change NAT port'],
      ]}
    />
    <ConfigMenus
      menus={{
        protocol: PROTOCOL_MENU,
        ...(config.protocol === 'quic' && { routing: ROUTING_MENU }),
      }}
    />
    <StateTable
      rows={[
        ['Client’s network', change === 'move' ? 'mobile' : 'Wi-Fi'],
        ['Client’s port', `${config.protocol === 'sctp' ? 5000 : getPort(frame.state)}`],
        ['Connection ID', config.protocol === 'quic' ? getConnectionId(frame.state) : 'none'],
      ]}
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['fresh', 'working'],
        ['calm', 'stored state'],
        ['danger', 'failure'],
      ]}
    >
      <SequenceKey kind="planned" meaning="still to come" />
    </Legend>
  {/snippet}
</Stage>
