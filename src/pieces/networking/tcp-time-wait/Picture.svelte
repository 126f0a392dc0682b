<script lang="ts">
import Cells from '#drawing/Cells.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import LadderDiagram from '#drawing/sequence/LadderDiagram.svelte';
import SequenceKey from '#drawing/sequence/SequenceKey.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { toStep } from './diagram.ts';
import type { tcpEngine } from './engine.ts';
import { countSockets, isBusy, PORTS, TIMEOUT_S } from './model.ts';

/** The latest connection's segments and states, above the client's ports. */
const stage = getStage<typeof tcpEngine>();
const { frame, frames } = $derived(stage);
const { now, attempts, connections, port, hasFailed } = $derived(frame.state);

const ports = $derived(
  connections.map(({ client, openedAt }, i) => {
    if (client === 'CLOSED') return { tone: 'dashed', text: 'free' } as const;
    if (i === port && client !== 'TIME_WAIT' && isBusy(frame.state))
      return { tone: 'done', text: 'in use' } as const;
    return { tone: 'data', text: client, note: `${openedAt + TIMEOUT_S - now} s left` } as const;
  }),
);
/** Number of the connection in the diagram. A failed attempt sends nothing, so it is not drawn. */
const drawn = $derived(
  frames
    .slice(0, frame.index + 1)
    .findLast(({ state, action }) => action?.type !== 'wait' && !state.hasFailed)!.state.attempts,
);
const status = $derived.by(() => {
  if (hasFailed) return `At ${now} s: no port for connection ${attempts}`;
  return `Time: ${now} s`;
});
const counts = $derived(
  (['ESTABLISHED', 'TIME_WAIT', 'FIN_WAIT_2', 'CLOSE_WAIT'] as const).map(
    (name) =>
      [
        name,
        `${countSockets(frame.state, 'client', name)}`,
        `${countSockets(frame.state, 'server', name)}`,
      ] as const,
  ),
);

describePicture(() => ({
  'The client’s ephemeral ports': ports.map(
    (cell, i) => `${PORTS[i]}: ${cell.text}${'note' in cell ? `, ${cell.note}` : ''}`,
  ),
}));
</script>

<Stage height={366}>
  {#snippet picture()}
    <LadderDiagram
      lanes={[
        {
          name: 'Client',
          detail: `port ${PORTS[port]}`,
          left: 0,
          right: 0.34,
        },
        { name: 'Server', detail: 'port 80', left: 0.66, right: 1 },
      ]}
      steps={frames.map(toStep)}
      index={frame.index}
      lastPreview={Infinity}
      rows={frame.state.config.closer === 'server' ? 9 : 8}
      rowHeight={frame.state.config.closer === 'server' ? 23 : 26}
    />
    <text class="heading" x="50%" y="19" text-anchor="middle">Connection {Math.max(1, drawn)}</text>
    <DataCell
      title="Status"
      name="status"
      left={0}
      width={1}
      y={258}
      height={26}
      tone={hasFailed ? 'lost' : 'plain'}
      text={status}
    />
    <text class="heading" y="302">The client’s four ephemeral ports</text>
    <g class="ports">
      <Cells title={null} name="port" rows={[ports]} headings={PORTS} y={325} rowHeight={44} />
    </g>
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'connect' }, 'Connect'],
        [{ type: 'wait' }, 'Wait 60 s'],
      ]}
    />
    <div>
      <p><b>Sockets in each state</b></p>
      <StateTable columns={['Client', 'Server']} rows={counts} />
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['fresh', 'open'],
        ['calm', 'closed, but still reserved'],
      ]}
    >
      <SequenceKey kind="planned" meaning="still to come" />
    </Legend>
  {/snippet}
</Stage>

<style>
@container (max-width: 559px) {
  .ports {
    --stage-small: 12px;
    letter-spacing: -0.4px;
  }
}
</style>
