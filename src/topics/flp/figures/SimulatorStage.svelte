<script lang="ts">
import { withBase } from '#core/base-path.ts';
import { getStage } from '#player/stage-context.ts';
import type { flpEngine } from '../engine/run/engine.ts';
import { getProtocolTitle, listProtocolChoices } from '../engine/run/settings.ts';
import { exercisePage } from '../listing.ts';
import CrashButtons from './events/CrashButtons.svelte';
import GraphStage from './graph/GraphStage.svelte';
import LanesStage from './lanes/LanesStage.svelte';
import ModeSwitch from './ModeSwitch.svelte';

/** The adversary's game, or any protocol with the choice of its inputs. */
const stage = getStage<typeof flpEngine>();
const { config, inputs } = $derived(stage.frame.state);
const choices = $derived(listProtocolChoices(stage.scenario.config));
const configure = $derived(stage.controller?.configure);
const isGame = $derived(config.maxDelay !== undefined);
</script>

{#snippet settings()}
  <div class="rows" class:only-modes={isGame}>
    <ModeSwitch />
    {#if stage.scenario.configSchema}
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
    {/if}
    <a href={withBase(exercisePage.path)} target="_blank">Write your own protocol</a>
  </div>
{/snippet}

{#snippet crashButtons()}
  <CrashButtons state={stage.frame.state} act={stage.controller?.act} />
{/snippet}

{#snippet faults()}
  <p>Press a message to deliver it. At most one process may crash.</p>
  <div class="without-view">{@render crashButtons()}</div>
{/snippet}

{#if isGame}
  <LanesStage {settings} panelPlace="below"><div class="wide"><ModeSwitch /></div></LanesStage>
{:else if config.protocol.name === 'majority-rounds'}
  <LanesStage {settings} panel={config.faults > 0 ? faults : undefined} panelWidth={316} />
  {#if config.faults > 0}<div class="with-view figure-controls by-hand">
      {@render crashButtons()}
    </div>{/if}
{:else}
  <GraphStage {settings} />
{/if}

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
/* The game has the switch above its picture, unless it is narrow. */
@container (max-width: 659px) {
  .wide {
    display: none;
  }
}
/* A view takes the place of the panel, so the Crash buttons move below the messages. */
div.with-view,
:global([data-viewing]) .without-view {
  display: none;
}
:global([data-viewing]) .with-view {
  display: block;
  margin: 0;
  padding: 4px 0 0;
}
/* Below a view, a phone has room only for the messages in flight. */
@media (max-width: 600px) {
  :global(.simulator[data-viewing] .lanes > :is(.processes, .sheet)) {
    display: none;
  }
}
@media (min-width: 601px) {
  :global(.settings):has(.only-modes) {
    display: none;
  }
}
</style>
