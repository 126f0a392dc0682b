<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { simulatorEngine } from '../engine/simulator/engine.ts';
import { getLevelRules } from '../engine/systems/levels.ts';
import { createDoctorsView, isDoctorsCase } from './doctors/view.ts';
import RunSummary from './panel/RunSummary.svelte';
import SimulatorPicture from './SimulatorPicture.svelte';

/**
 * Two sessions above the doctors, or above the row versions of any other case. Dependencies are
 * drawn only if the database tracks them.
 */
const stage = getStage<typeof simulatorEngine>();
const { setup, database } = $derived(stage.frame.state);
const doctors = $derived(isDoctorsCase(setup) ? createDoctorsView(database) : undefined);
</script>

<SimulatorPicture
  {doctors}
  hasVersions={!doctors}
  hasDependencies={getLevelRules(database, 0).usesSsi === true}
>
  {#snippet settings()}<RunSummary />{/snippet}
</SimulatorPicture>
