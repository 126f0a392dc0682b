<script lang="ts">
import { on } from 'svelte/events';
import { getStage } from '#player/stage-context.ts';
import type { clusterEngine } from '../engine/engine.ts';
import type { NodeId } from '../engine/types.ts';
import ClusterControls from './ClusterControls.svelte';
import ClusterPicture from './ClusterPicture.svelte';
import ClusterSettings from './ClusterSettings.svelte';
import SafetyList from './SafetyList.svelte';

/** The cluster with every action and setting. */
const stage = getStage<typeof clusterEngine>();
const cluster = $derived(stage.frame.state);
let selected = $state<NodeId>('B');

/** Selects the node whose row was clicked. The panel offers the same to keyboards. */
function onclick({ target }: MouseEvent): void {
  const id = (target as Element).closest<SVGElement>('[data-node]')?.dataset.node;
  if (id) selected = id as NodeId;
}
</script>

<div {@attach (root) => on(root, 'click', onclick)}>
  <ClusterPicture {selected} minColumns={3} panelWidth={336} isLegendBelow isPanelBrief>
    {#snippet panel()}
      <ClusterControls {cluster} bind:selected act={stage.controller?.act} />
    {/snippet}
    {#snippet settings()}
      <ClusterSettings config={cluster.config} configure={stage.controller?.configure} />
      <SafetyList config={cluster.config} />
    {/snippet}
  </ClusterPicture>
</div>
