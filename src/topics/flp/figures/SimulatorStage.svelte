<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { flpEngine } from '../engine/run/engine.ts';
import { getProtocolTitle, listProtocolChoices } from '../engine/run/settings.ts';
import GraphStage from './graph/GraphStage.svelte';

/** The configuration graph with the choice of protocol and inputs. */
const stage = getStage<typeof flpEngine>();
const { config, inputs } = $derived(stage.frame.state);
const choices = $derived(listProtocolChoices(stage.scenario.config));
const configure = $derived(stage.controller?.configure);
</script>

<GraphStage>
  {#snippet settings()}
    <div class="rows">
      <label for="flp-protocol">Protocol</label>
      <select
        id="flp-protocol"
        data-name="protocol"
        value={getProtocolTitle(config)}
        onchange={({ currentTarget }) =>
          configure?.(choices[currentTarget.selectedIndex]!, { startsNewRun: true })}
      >
        {#each choices.map(getProtocolTitle) as title (title)}<option>{title}</option>{/each}
      </select>
      <b>Inputs</b>
      <div class="inputs">
        {#each inputs as input, p (p)}
          <button
            type="button"
            data-name="input-{p}"
            aria-label="p{p}: {input}, change this input"
            onclick={() => configure?.({ ...config, inputs: inputs.with(p, input === 0 ? 1 : 0) })}
          >
            p{p}: {input}
          </button>
        {/each}
      </div>
      <a href="/embed/flp/own-failover/" target="_blank">Write your own protocol</a>
    </div>
  {/snippet}
</GraphStage>

<style>
.rows {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  align-items: center;
  gap: 4px 8px;
  font-size: 13px;
}
label {
  font-weight: 700;
}
select {
  padding: 0 2px;
}
.inputs {
  display: flex;
  gap: 4px;
}
button {
  flex: 1;
  padding: 0;
}
a {
  grid-column: 2;
  line-height: var(--link-height, 44px);
}
@media (pointer: fine) {
  .rows {
    --control-height: 28px;
    --link-height: 18px;
  }
}
</style>
