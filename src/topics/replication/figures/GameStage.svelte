<script lang="ts">
import Panel from '#drawing/Panel.svelte';
import { getStage } from '#player/stage-context.ts';
import type { clusterEngine } from '../engine/engine.ts';
import type { NodeId } from '../engine/types.ts';
import ClusterControls from './ClusterControls.svelte';
import ClusterPicture from './ClusterPicture.svelte';
import ConfigSummary from './ConfigSummary.svelte';

/** The cluster with the moves of a game, and the settings that the player is up against. */
const stage = getStage<typeof clusterEngine>();
const cluster = $derived(stage.frame.state);
let selected = $state<NodeId>('B');

const canCancel = $derived(
  stage.scenario.engine.enabled(cluster).some(({ type }) => type === 'cancel'),
);
</script>

<div class="game-stage">
  <div class="picture"><ClusterPicture {selected} onselect={(node) => (selected = node)} /></div>
  <div class="panels">
    <Panel>
      <ClusterControls
        {cluster}
        bind:selected
        disabledTypes={cluster.writes.length > 0 ? ['write'] : []}
        act={stage.controller?.act}
        hiddenTypes={canCancel ? ['read', 'degrade'] : ['read', 'degrade', 'cancel']}
      />
    </Panel>
    <Panel><ConfigSummary config={cluster.config} hasFailover /></Panel>
  </div>
</div>

<style>
.game-stage,
.panels {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-content: start;
  gap: 8px 16px;
}
.picture {
  container-type: inline-size;
}
@container (min-width: 760px) {
  .game-stage {
    grid-template-columns: minmax(0, 1fr) 320px;
  }
}
</style>
