<script lang="ts">
import { type ClusterState, NODE_IDS } from '../engine/types.ts';
import { CLIENT_HEIGHT, getRowTop } from './cluster-view.ts';

/** Arrows from the client to each running primary, and from a primary to its standbys. */
const { cluster }: { cluster: ClusterState } = $props();

/** Left edge of the machines, and the lanes of the arrows, in CSS pixels. */
const [MACHINE_X, STREAM_X, CLIENT_X] = [-42, -57, -65];
const drawHead = (y: number): string => `M${MACHINE_X} ${y}l-8-4.5v9z`;
</script>

<g class="connections">
  {#each NODE_IDS as id (id)}
    {@const { role, isUp, upstream } = cluster.nodes[id]}
    {@const top = getRowTop(id)}
    {#if upstream}
      <g class="stream">
        <path class="line" d="M{MACHINE_X} {getRowTop(upstream) + 48}H{STREAM_X}V{top + 48}h8" />
        <path d={drawHead(top + 48)} />
      </g>
    {:else if role === 'primary' && isUp && id === 'A'}
      <path class="line" d="M-24 {CLIENT_HEIGHT}V{top}" />
      <path d="M-24 {top + 5}l-4.5-9h9z" />
      <text class="small wide" x="-14" y="65">sends writes</text>
    {:else if role === 'primary' && isUp}
      <path class="line" d="M{CLIENT_X} {CLIENT_HEIGHT}V{top + 22}H{MACHINE_X - 7}" />
      <path d={drawHead(top + 22)} />
    {/if}
  {/each}
</g>

<style>
.connections {
  translate: var(--machine-shift);
}
.stream {
  --colour: var(--accent);
}
path {
  fill: var(--colour, var(--ink));
}
.line {
  fill: none;
  stroke: var(--colour, var(--ink));
  stroke-width: 2;
}
</style>
