<script lang="ts">
import MoveButtons from '#drawing/MoveButtons.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import type { LockAction, lockEngine } from '#topics/once/engine/lock.ts';
import LockScene from '#topics/once/figures/LockScene.svelte';

/** Two workers and the page, with a button for each worker's next action and for the expiry. */
const { frame, scenario, controller }: StageProps<typeof lockEngine> = $props();
const lock = $derived(frame.state);

function getNextAction(worker: number): LockAction {
  const { token, copy } = lock.workers[worker]!;
  if (token === null) return { type: 'take', worker };
  return { type: copy === null ? 'read' : 'write', worker };
}

const moves = $derived(
  Object.entries<LockAction>({
    A: getNextAction(0),
    expire: { type: 'expire' },
    B: getNextAction(1),
  }).map(([name, action]) => ({
    name,
    action,
    label: lock.workers['AB'.indexOf(name)]?.isDone
      ? `${name} is done`
      : scenario.engine.describe(lock, action),
    isDisabled: scenario.engine.refusalReason(lock, action) !== null,
  })),
);
</script>

<Stage height={216} isPanelBrief>
  {#snippet picture()}<svg data-destructive y="22" overflow="visible">
      <LockScene {lock} event={frame.events[0]} />
    </svg>{/snippet}
  {#snippet panel()}<MoveButtons {moves} columns={3} act={controller?.act} />{/snippet}
</Stage>
