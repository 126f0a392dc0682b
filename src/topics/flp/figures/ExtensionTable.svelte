<script lang="ts">
import type { FlpState } from '../engine/run/types.ts';
import { createExtensionView } from './extension-view.ts';
import { readOutcomeCounts, requestOutcomeCounts } from './outcome-store.svelte.ts';

/** Table of a model extension: the changed assumption, and outcome counts without and with it. */
const { state }: { state: FlpState } = $props();
const extension = $derived(state.config.hatch ?? null);
/** Runs with a coin are unbounded, so their outcomes cannot be counted. */
const isCountable = $derived(extension !== 'fair-coin');
const view = $derived(
  isCountable
    ? createExtensionView(
        state,
        readOutcomeCounts(state, null),
        readOutcomeCounts(state, extension),
      )
    : createExtensionView(state, null, null),
);
$effect(() => {
  if (!isCountable) return;
  requestOutcomeCounts(state, null);
  requestOutcomeCounts(state, extension);
});
</script>

<section>
  <h3>The model, edited</h3>
  <p><del>{view.oldAssumption}</del> <ins>{view.newAssumption}</ins></p>
  <div class="scroll">
    <table>
      <thead><tr><th></th><th scope="col">as it was</th><th scope="col">edited</th></tr></thead>
      <tbody>
        {#each view.rows as { label, before, after } (label)}
          <tr><th scope="row">{label}</th><td>{before}</td><td><strong>{after}</strong></td></tr>
        {/each}
      </tbody>
    </table>
  </div>
  <p>{view.limitation}</p>
</section>

<style>
del {
  color: var(--soft);
}
ins {
  font-weight: 650;
  text-decoration: none;
}
.scroll {
  overflow-x: auto;
}
</style>
