<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawQueue } from './draw.ts';
import { listProcessed, POISON, type QueueState, type queueEngine } from './engine.ts';

/** A queue, its consumer and its dead-letter queue, above the deliveries so far. */
const stage = getStage<typeof queueEngine>();
const { frame } = $derived(stage);

const listRows = ({
  queue,
  deliveries,
  isSetAside,
  fixedAfter,
}: QueueState): [string, string][] => [
  ['In the queue', `${queue.length}`],
  ['Processed', `${listProcessed(deliveries).length}`],
  ['In the DLQ', `${Number(isSetAside)}`],
  ['The bug is', fixedAfter === null ? 'not fixed' : 'fixed'],
];

describePicture(() => ({
  'Queue, from the front': frame.state.queue.join(', ') || 'empty',
  Deliveries: frame.state.deliveries
    .map(({ message, hasFailed }) => `${message} ${hasFailed ? 'failed' : 'processed'}`)
    .join(', '),
  'Dead-letter queue': frame.state.isSetAside ? `message ${POISON}` : 'empty',
}));
</script>

<SketchStage
  draw={(canvas) => drawQueue(canvas, frame.state)}
  height={384}
  narrowHeight={486}
  keys={[
    { paint: 'data', meaning: 'waiting' },
    { paint: 'done', meaning: 'processed' },
    { paint: 'failed', meaning: 'failed' },
    { paint: 'active', meaning: 'out of order' },
  ]}
>
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'fix' }, 'Fix bug'],
        [{ type: 'redrive' }, 'Redrive'],
      ]}
    />
    <ConfigMenus
      menus={{
        maxAttempts: [
          'Attempts',
          [
            [1, 'only 1'],
            [3, 'at most 3'],
            ['unlimited', 'no limit'],
          ],
        ],
      }}
    />
    <StateTable rows={listRows(frame.state)} previous={listRows(stage.previous.state)} />
  {/snippet}
</SketchStage>
