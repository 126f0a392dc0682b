<script lang="ts">
import MoveButtons from '#drawing/controls/MoveButtons.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import LifelineDiagram from '#drawing/sequence/LifelineDiagram.svelte';
import SequenceKey from '#drawing/sequence/SequenceKey.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import type { LockAction, lockEngine } from '#topics/once/engine/lock.ts';
import { createDiagram, listStateRows } from './diagram.ts';

/** Sequence diagram of the lock service, two workers and the storage service, with their state. */
const stage = getStage<typeof lockEngine>();
const { frame, previous, frames, scenario, controller } = $derived(stage);
const lock = $derived(frame.state);
const diagram = $derived(createDiagram(frames, frame.index));
const getNow = interpolate(() => diagram.now);

const HEIGHT_PX = 262;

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

<Stage height={HEIGHT_PX} isPanelBrief>
  {#snippet picture()}
    <LifelineDiagram diagram={{ ...diagram, now: getNow() }} height={HEIGHT_PX} />
  {/snippet}
  {#snippet panel()}
    <MoveButtons {moves} columns={3} act={controller?.act} />
    <StateTable rows={listStateRows(lock)} previous={listStateRows(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend>
      <SequenceKey kind="held" meaning="valid lease" />
      <SequenceKey kind="down" meaning="paused" />
      <SequenceKey kind="request" meaning="message" />
      <SequenceKey kind="planned" meaning="later message" />
      <SequenceKey kind="now" meaning="now" />
      <li>write(2): with token 2</li>
    </Legend>
  {/snippet}
</Stage>
