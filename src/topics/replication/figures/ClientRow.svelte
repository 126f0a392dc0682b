<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import type { ClusterEvent, ClusterState } from '../engine/types.ts';
import Band from './Band.svelte';
import { CLIENT_HEIGHT, describeClient, listOutcomes } from './cluster-view.ts';

/** The status of each write, above its column. */
interface Props {
  cluster: ClusterState;
  event: ClusterEvent | undefined;
  columns: number;
}
const { cluster, event, columns }: Props = $props();

const SHORT_TEXTS = { committed: 'ok', waiting: 'wait', unknown: '?', lost: 'lost' } as const;
const note = $derived(describeClient(cluster, event));

describePicture(() => ({
  'The client’s writes': listOutcomes(cluster).map(({ id, outcome }) => `${id}: ${outcome}`),
}));
</script>

<Band height={CLIENT_HEIGHT} colour="card" />
<text class="name narrow" x="-58" y="28">Client</text>
<g class="wide">
  <text class="name" x="-158" y="20">Client</text>
  <text class="small" x="-158" y="37">status of its writes</text>
  <svg x="100%" overflow="visible">
    <text class="subject" x="12" y="20">{note.subject}</text>
    <text class="note {note.tone}" x="12" y="37">{note.text}</text>
  </svg>
</g>
{#each listOutcomes(cluster) as { id, outcome }, column (id)}
  <svg x={toPercent(column / columns)} y="5" width={toPercent(1 / columns)} overflow="visible">
    <g class={outcome} data-write={id} data-outcome={outcome}>
      <rect x="3%" width="94%" height="36" rx="3" />
      {#if columns <= 2}
        <text x="50%" y="23">{id}: {outcome}</text>
      {:else}
        <text x="50%" y="15">{id}</text>
        <text class="status" x="50%" y="30">{columns > 4 ? SHORT_TEXTS[outcome] : outcome}</text>
      {/if}
    </g>
  </svg>
{:else}
  <text class="small" x="50%" y="28" text-anchor="middle">no writes yet</text>
{/each}

<style>
.name {
  font-size: 15px;
  font-weight: 700;
}
.subject {
  font-size: 13px;
  font-weight: 700;
}
.note {
  font-size: 13px;
}
.note.bad {
  fill: var(--danger-ink);
}
[data-write] text {
  fill: var(--on-face, var(--ink));
  font-size: 14px;
  font-weight: 700;
  text-anchor: middle;
}
[data-write] .status {
  font-size: 12px;
}
rect {
  fill: var(--face, var(--well));
}
.committed {
  --face: var(--fresh);
  --on-face: var(--on-fresh);
}
.lost {
  --face: var(--danger);
  --on-face: var(--on-danger);
}
.waiting rect {
  fill: var(--card);
  stroke: var(--edge);
  stroke-dasharray: 4 3;
}
</style>
