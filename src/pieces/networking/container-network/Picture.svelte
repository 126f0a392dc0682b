<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import Legend from '#drawing/Legend.svelte';
import NodeLink from '#drawing/NodeLink.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import type { networkEngine } from './engine.ts';
import { createGraph } from './graph.ts';
import { format, IPS } from './model.ts';

/** The packet's addresses, above its path through the host's firewall chains. */
const stage = getStage<typeof networkEngine>();
const { frame } = $derived(stage);
const { config, flow, packet, rewritten, isReply } = $derived(frame.state);

const MENUS = {
  rule: [
    'Firewall drops',
    [
      ['input-8080', '8080 in INPUT'],
      ['forward-8080', '8080 in FORWARD'],
      ['forward-80', '80 in FORWARD'],
      ['docker-user', '8080 in DOCKER-USER'],
    ],
  ],
  listen: [
    'A listens on',
    [
      ['0.0.0.0', '0.0.0.0'],
      ['127.0.0.1', '127.0.0.1'],
    ],
  ],
  hasMasquerade: [
    'Outbound',
    [
      [true, 'Masqueraded'],
      [false, 'Not masqueraded'],
    ],
  ],
} as const;
</script>

<Stage height={366}>
  {#snippet picture()}
    <g class="network">
      {#each ['source', 'destination'] as const as field, i (field)}
        <DataCell
          title
          name={field}
          left={0.51 * i}
          width={0.49}
          y={1}
          height={44}
          tone={rewritten === field ? 'active' : 'data'}
          heading="{rewritten === field ? 'New' : isReply ? 'Reply’s' : 'Packet’s'} {field}"
          text={format(packet[field])}
        />
      {/each}
      <rect class="well" y="104" width="100%" height="188" rx="4" />
      <text class="host" x="50%" y="120" text-anchor="middle">Host, {IPS.host}</text>
      <text class="small" x="50%" y="310" text-anchor="middle">veth pairs</text>
      {#if flow !== 'unpublished'}<text class="small" x="2%" y="122">DNAT</text>{/if}
      {#if config.hasMasquerade}
        <text class="small" x="98%" y="122" text-anchor="end">outbound</text>
      {/if}
      <NodeLink title="Path through the host" {...createGraph(frame.state)} />
    </g>
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'connect', flow: 'inbound' }, 'Connect remote to A'],
        [{ type: 'connect', flow: 'unpublished' }, 'Try it unpublished'],
        [{ type: 'connect', flow: 'http' }, 'Connect A to remote'],
        [{ type: 'connect', flow: 'local' }, 'Connect B to A'],
      ]}
    />
    <ConfigMenus menus={MENUS} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['accent', 'path so far'],
        ['fresh', 'connected'],
        ['danger', 'dropped, refused or firewall bypassed'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.host {
  font-size: var(--stage-small);
  font-weight: 700;
}
@container (max-width: 559px) {
  .network {
    --stage-small: 12px;
    --stage-label: 12.5px;
  }
}
</style>
