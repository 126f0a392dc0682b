<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { syncEngine } from '../engine/engine.ts';
import { Operator } from './operator.ts';
import Checks from './panels/Checks.svelte';
import MechanismPanel from './panels/MechanismPanel.svelte';
import PayloadChoice from './panels/PayloadChoice.svelte';
import ShapePanel from './panels/ShapePanel.svelte';
import PhonesPicture from './picture/PhonesPicture.svelte';

/** The phones, beside the mechanism of the scenario's system. */
const stage = getStage<typeof syncEngine>();
const operator = new Operator(stage);
const sync = $derived(stage.frame.state);
const history = $derived(stage.frames.slice(0, stage.frame.index + 1));
</script>

<PhonesPicture
  {history}
  isPlaying={stage.controller?.isPlaying}
  act={stage.controller && ((action) => operator.act(action))}
>
  {#snippet panel()}
    <div class="columns">
      <div>
        <MechanismPanel {history} />
        {#if sync.config.system === 'electric'}<ShapePanel {sync} />{/if}
      </div>
      <div class="verdicts">
        <PayloadChoice config={sync.config} configure={(config) => operator.replay(config)} />
        <Checks {sync} />
      </div>
    </div>
  {/snippet}
</PhonesPicture>

<style>
/* On a phone the panel is below the bar, and starts with its switch. */
@media (width < 600px) {
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    > .verdicts {
      order: -1;
    }
    > .verdicts > :global(:first-child) {
      margin: 0;
      padding: 0;
      border: 0;
    }
  }
}
@container (width >= 660px) {
  .columns {
    display: grid;
    grid-template-columns: 1fr 268px;
    column-gap: 16px;
  }
  .verdicts > :global(:first-child) {
    margin: 0;
    padding: 0;
    border: 0;
  }
  .verdicts > :global(:last-child) {
    margin-top: 2px;
    padding-top: 2px;
  }
}
</style>
