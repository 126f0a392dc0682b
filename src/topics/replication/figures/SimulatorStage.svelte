<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { clusterEngine } from '../engine/engine.ts';
import type { NodeId } from '../engine/types.ts';
import ClusterControls from './ClusterControls.svelte';
import ClusterPicture from './ClusterPicture.svelte';
import ClusterSettings from './ClusterSettings.svelte';
import MainActions from './MainActions.svelte';

/** The cluster with the main actions of its preset, every other action in a fold, and the settings. */
const stage = getStage<typeof clusterEngine>();
const cluster = $derived(stage.frame.state);
let selected = $state<NodeId>('B');
let isUnfolded = $state(false);

function select(node: NodeId): void {
  selected = node;
  isUnfolded = true;
}
</script>

<ClusterPicture
  selected={isUnfolded ? selected : undefined}
  onselect={select}
  minColumns={3}
  panelWidth={336}
  isPanelBrief
>
  {#snippet panel()}
    <div class="with-view"><MainActions /></div>
    <details class="by-hand" bind:open={isUnfolded}>
      <summary>All actions</summary>
      <ClusterControls {cluster} bind:selected act={stage.controller?.act} />
    </details>
  {/snippet}
  {#snippet settings()}
    <ClusterSettings {cluster} configure={stage.controller?.configure} />
  {/snippet}
</ClusterPicture>
<MainActions />

<style>
.with-view {
  display: none;
}
/* In a window of this width, a view covers the picture and the actions below it. */
@media (width < 1180px) {
  :global([data-viewing]) .with-view {
    display: block;
    margin-bottom: 6px;
  }
}
summary {
  margin-block: -3px -1px;
  color: var(--accent);
  font-weight: 700;
  line-height: 24px;
  cursor: pointer;

  @media (pointer: coarse) {
    margin-block: -6px;
    line-height: 44px;
  }
}
</style>
