<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { isolationEngine } from '../engine/engine.ts';
import { canSend } from '../engine/scheduler.ts';
import DatabasePicture from './picture/DatabasePicture.svelte';

/** Stage for one interleaving of two or more transactions at a fixed level, also in games. */
const stage = getStage<typeof isolationEngine>();
const { frame, controller } = $derived(stage);
</script>

<DatabasePicture
  database={frame.state}
  hasVersions
  canRun={(txn) => canSend(frame.state, txn)}
  onrun={controller && ((txn) => controller.act({ txn }))}
/>
