<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { simulatorEngine } from '../engine/simulator/engine.ts';
import { analyzeSetup } from '../engine/simulator/setup.ts';
import { createGridView } from './picture/grid-view.ts';
import SessionsStage from './SessionsStage.svelte';

/** Two sessions above the grid of all their interleavings. */
const stage = getStage<typeof simulatorEngine>();
const { setup, database } = $derived(stage.frame.state);
const { config, outcomes } = $derived(analyzeSetup(setup));
</script>

<SessionsStage
  hasVersions={false}
  canWait={false}
  grid={createGridView(config, outcomes, database.sendOrder)}
/>
