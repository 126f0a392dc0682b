<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import type { ClusterState } from '../engine/types.ts';
import Band from './Band.svelte';
import { getRowTop, ROW_HEIGHT, type Row } from './cluster-view.ts';
import LogCell from './LogCell.svelte';

/** One node: its role, its log, and the effect of a failover to it. */
interface Props {
  row: Row;
  cluster: ClusterState;
  columns: number;
  canSend: boolean;
  isSelected: boolean;
}
const { row, cluster, columns, canSend, isSelected }: Props = $props();
const { id, role, status, outlook } = $derived(row);
const node = $derived(cluster.nodes[id]);
</script>

<svg y={getRowTop(id)} overflow="visible" data-node={id}>
  <Band height={ROW_HEIGHT} colour="well" inset={20} />
  <g class="machine">
    {#if isSelected}<rect class="selection" x="-45" y="2" width="42" height="72" rx="6" />{/if}
    <g transform="translate(-24 37)">
      <Machine width={34} isSilent={!node.isUp}>
        <text class="strong" y="6" text-anchor="middle">{id}</text>
      </Machine>
    </g>
  </g>
  <g class="identity">
    {#if role === 'Primary'}
      <g data-shared-id="primary">
        <rect class="badge" x="-1" y="2" width="62" height="17" rx="3" />
        <text class="role current" x="4" y="15">{role}</text>
      </g>
    {:else}
      <text class="role" x="4" y="15">{role}</text>
    {/if}
    <text
      data-shared-id="status {id}"
      class="status"
      class:bad={status === 'crashed' || status === 'diverged'}
      x="4"
      y="31"
    >
      {status}
    </text>
  </g>
  <svg x="100%" overflow="visible">
    <g class="outlook">
      <text class="subject" y="15">{outlook.subject}</text>
      <text class="effect {outlook.tone}" y="31">{outlook.text}</text>
    </g>
  </svg>
  <g class="log">
    {#each row.cells as cell (cell.id)}
      <LogCell {cell} node={id} upstream={node.upstream} {columns} {canSend} />
    {:else}
      <text class="small" x="50%" y="21" text-anchor="middle">empty log</text>
    {/each}
  </g>
</svg>

<style>
.machine {
  translate: var(--machine-shift);
}
.log {
  translate: 0 var(--log-top);
}
.selection {
  fill: var(--accent-wash);
  stroke: var(--accent);
  stroke-width: 2;
}
.badge {
  fill: var(--tile);
}
.role,
.effect {
  font-size: 14px;
  font-weight: 700;
}
.current {
  fill: var(--eye);
}
.status,
.subject {
  font-size: 13px;
}
.outlook {
  text-anchor: end;
  translate: -6px;
}
.bad {
  fill: var(--danger-ink);
  font-weight: 700;
}
.good {
  fill: var(--fresh-ink);
}
@container (min-width: 560px) {
  .identity {
    translate: -112px 17px;
  }
  .status,
  .effect {
    translate: 0 4px;
  }
  .outlook {
    text-anchor: start;
    translate: 12px 17px;
  }
  .effect {
    font-size: 16px;
  }
}
</style>
