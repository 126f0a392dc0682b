<script lang="ts">
import type { SyncFrame } from '../../engine/engine.ts';
import { hasRow } from '../../engine/systems.ts';
import GraphPanel from './GraphPanel.svelte';
import MutationPanel from './MutationPanel.svelte';
import RebasePanel from './RebasePanel.svelte';
import RowPanel from './RowPanel.svelte';

/** The mechanism by which the run's system deals with concurrent changes. */
const { history }: { history: readonly SyncFrame[] } = $props();
const sync = $derived(history.at(-1)!.state);
const { validatesReads, ordersByClock, ignoresStaleUpdate } = $derived(sync.protocol);
/** The HTTP message below the graph needs the room of its explanation. */
const isBrief = $derived(sync.config.variant === 'http');
</script>

<div class={{ brief: isBrief }}>
  {#if hasRow(sync.config)}
    <RowPanel {sync} />
  {:else if validatesReads}
    <MutationPanel {sync} />
  {:else if ordersByClock || ignoresStaleUpdate}
    <GraphPanel {sync} {isBrief} />
  {:else}
    <RebasePanel {history} />
  {/if}
</div>

<style>
div {
  min-height: 156px;
  font-size: 13px;
}
.brief {
  min-height: 0;
}
div :global(p) {
  margin: 4px 0 0;
}
/* The explanation is beside the mechanism. */
@container (width >= 660px) {
  div {
    position: relative;
    min-height: 108px;
    padding-right: calc(100% - 260px);
  }
  div > :global(p) {
    position: absolute;
    inset: 0 0 auto 276px;
    margin: 0;
  }
}
</style>
