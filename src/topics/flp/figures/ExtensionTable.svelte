<script lang="ts">
import Panel from '#drawing/Panel.svelte';
import type { FlpState } from '../engine/run/types.ts';
import { createExtensionView } from './extension-view.ts';
import { readOutcomeCounts, requestOutcomeCounts } from './outcome-store.svelte.ts';

/** Table of a model extension: the changed assumption, and outcome counts without and with it. */
const { state }: { state: FlpState } = $props();
const extension = $derived(state.config.hatch ?? null);
/** Runs with a coin are unbounded, so their outcomes cannot be counted. */
const isCountable = $derived(extension !== 'fair-coin');
const plainCounts = $derived(isCountable ? readOutcomeCounts(state, null) : null);
const extendedCounts = $derived(isCountable ? readOutcomeCounts(state, extension) : null);
const view = $derived(createExtensionView(state, plainCounts, extendedCounts));
const isCounting = $derived(isCountable && !(plainCounts && extendedCounts));
$effect(() => {
  if (!isCountable) return;
  requestOutcomeCounts(state, null);
  requestOutcomeCounts(state, extension);
});
</script>

<Panel>
  <div class="extension" aria-busy={isCounting || undefined}>
    <p><b>Added assumption:</b> {view.assumption}</p>
    <table>
      <thead>
        <tr><td></td><th scope="col">FLP model</th><th scope="col">{view.modelName}</th></tr>
      </thead>
      <tbody>
        {#each view.rows as { label, before, after } (label)}
          <tr><th scope="row">{label}</th><td>{before}</td><td><strong>{after}</strong></td></tr>
        {/each}
      </tbody>
    </table>
  </div>
</Panel>

<style>
p {
  margin: 0;
}
th,
td {
  padding-block: 0;
  border: 0;
}
/* A slide has no height for the assumption above the table. */
@container (min-width: 660px) {
  :global([data-min-font]) .extension {
    display: grid;
    grid-template-columns: 1fr 2.4fr;
    align-items: center;
    gap: 16px;
    line-height: 1.1;
  }
}
</style>
