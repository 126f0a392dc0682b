<script lang="ts">
import type { ComponentProps } from 'svelte';
import { getStage } from '#player/stage-context.ts';
import type { simulatorEngine } from '../engine/simulator/engine.ts';
import { replayOrder } from './commands.ts';
import DatabasePicture from './picture/DatabasePicture.svelte';

/** The picture of a run of `simulatorEngine`, whose buttons send that engine's actions. */
const props: Omit<ComponentProps<typeof DatabasePicture>, 'database'> = $props();
const stage = getStage<typeof simulatorEngine>();
const { frame, scenario, controller } = $derived(stage);
</script>

<DatabasePicture
  {...props}
  database={frame.state.database}
  canRun={(txn) => !scenario.engine.refusalReason(frame.state, { type: 'run', txn })}
  onrun={controller && ((txn) => controller.act({ type: 'run', txn }))}
  onselect={controller && ((order) => replayOrder(controller, order))}
/>
