<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  type anomalyGameEngine,
  describeEnd,
  describeValues,
  endsInAnomaly,
} from '../engine/anomaly-game/engine.ts';
import { canSend } from '../engine/scheduler.ts';
import DatabasePicture from './picture/DatabasePicture.svelte';

/** Two sessions below the values that the rows have to end with. */
const stage = getStage<typeof anomalyGameEngine>();
const { frame, controller } = $derived(stage);
const game = $derived(frame.state);
const { database, position } = $derived(game);
const canRestart = $derived(controller && database.sendOrder.length > 0 && !endsInAnomaly(game));
</script>

<div class="goal small-controls">
  <p>Target: <strong>{describeValues(position.goal)}</strong></p>
  <Button
    isMain={canRestart && !!describeEnd(database)}
    data-name="restart"
    aria-disabled={!canRestart}
    onclick={() => canRestart && controller?.act({ type: 'restart' })}
  >
    Start again
  </Button>
</div>
<DatabasePicture
  {database}
  hasVersions
  hasLegend={false}
  usesSourceLines
  canRun={(txn) => canSend(database, txn)}
  onrun={controller && ((txn) => controller.act({ type: 'send', txn: txn as 0 | 1 }))}
/>

<style>
.goal {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 10px;
  margin: -6px 0 8px;
}
p {
  margin: 0;
  font-size: clamp(16px, 3cqi, 22px);
  line-height: 1.2;
}
</style>
