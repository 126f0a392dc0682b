<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { simulatorEngine } from '../engine/simulator/engine.ts';
import { analyzeSetup } from '../engine/simulator/setup.ts';
import RunSummary from './panel/RunSummary.svelte';
import { createGridView } from './picture/grid-view.ts';
import SimulatorPicture from './SimulatorPicture.svelte';

/** Two sessions above the grid of all their interleavings. */
const stage = getStage<typeof simulatorEngine>();
const { setup, database } = $derived(stage.frame.state);
const { config, outcomes } = $derived(analyzeSetup(setup));
</script>

<SimulatorPicture
  hasDependencies={false}
  canWait={false}
  grid={createGridView(config, outcomes, database.sendOrder)}
>
  {#snippet panel()}<RunSummary only="levels" hasCounts />{/snippet}
  {#snippet settings()}<RunSummary only="verdict" />{/snippet}
</SimulatorPicture>
