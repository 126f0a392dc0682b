<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  listQueueVerdicts,
  MOMENTS,
  ORDERS,
  type offsetEngine,
  offsetModel,
} from '../../engine/delivery/offset.ts';
import { CRASH, MESSAGES, RESTART, runQueue } from '../../engine/delivery/queue.ts';
import EventCard from './EventCard.svelte';
import ScheduleBoard, { type Area } from './ScheduleBoard.svelte';

const stage = getStage<typeof offsetEngine>();
const board = $derived(stage.frame.state);
const queue = $derived(runQueue(board.mode, board.steps));
const isCrashed = $derived(board.steps.endsWith(CRASH));
const isRestarted = $derived(board.steps.endsWith(RESTART));

const LEFT = 0.22;
const PITCH = (1 - LEFT) / MESSAGES.length;
const [BROKER_Y, WORKER_Y] = [26, 94];
const TILE_PITCH = 30;
const GRID: Area = [LEFT, 184, 1 - LEFT, MOMENTS.length * TILE_PITCH];

/** Step that a press on the worker takes. */
const powerStep = $derived(isCrashed ? RESTART : CRASH);
const stepAreas = $derived({
  ...Object.fromEntries(
    MESSAGES.map((each, i): [string, Area] => [each, [LEFT + i * PITCH, BROKER_Y - 6, PITCH, 128]]),
  ),
  ...(isRestarted ? {} : { [powerStep]: [0, WORKER_Y - 8, LEFT, 78] as const }),
});

function getWorkStatus(message: string) {
  if (queue.lost.includes(message)) return { tone: 'bad', note: 'lost' } as const;
  if (queue.repeated.includes(message)) return { tone: 'bad', note: 'duplicate' } as const;
  if (queue.completed.includes(message) || isRestarted)
    return { tone: 'done', note: 'finished' } as const;
  return { tone: 'unfinished', note: isCrashed ? 'unfinished' : 'in progress' } as const;
}

describePicture(() => ({
  Consumer: isCrashed ? 'crashed' : isRestarted ? 'restarted' : 'running',
  Messages: [
    ['Message', 'At the broker', 'At the consumer'],
    ...MESSAGES.map((message) => [
      message,
      queue.acknowledged.includes(message) ? 'acknowledged' : 'not acknowledged',
      getWorkStatus(message).note,
    ]),
  ],
}));
</script>

<ScheduleBoard
  model={offsetModel}
  verdicts={listQueueVerdicts(board)}
  grid={GRID}
  columnCount={ORDERS.length}
  {stepAreas}
  switchLabel="How the consumer acknowledges"
  tileMeaning="Each tile is one crash; columns give the finishing order"
>
  <text class="lane" x={toPercent(LEFT / 2)} y={BROKER_Y + 29}>Broker</text>
  <rect
    class="well"
    x={toPercent(LEFT)}
    y={BROKER_Y - 6}
    width={toPercent(1 - LEFT)}
    height="60"
    rx="6"
  />
  <SharedElement name="worker" x={toPercent(LEFT / 2)} y={WORKER_Y + 10}>
    <Machine width={28} isHeadOnly gaze={[1, 0]} isSilent={isCrashed} />
  </SharedElement>
  <text class="lane" x={toPercent(LEFT / 2)} y={WORKER_Y + 44}>Consumer</text>
  {#if stage.controller && !isRestarted}
    <text class="command" x={toPercent(LEFT / 2)} y={WORKER_Y + 65}>
      {isCrashed ? 'restart' : 'crash'}
    </text>
  {/if}
  {#each MESSAGES as message, i (message)}
    {const card = $derived({ x: LEFT + i * PITCH + 0.018, width: PITCH - 0.036, text: message })}
    {const isAcknowledged = $derived(queue.acknowledged.includes(message))}
    {const delivery = $derived(queue.redelivered.includes(message) ? 2 : 1)}
    <EventCard
      {...card}
      name="message {message}"
      y={BROKER_Y}
      tone={isAcknowledged ? 'done' : 'plain'}
      note={isAcknowledged ? 'acked' : 'not acked'}
    />
    {#key delivery}
      <EventCard
        {...card}
        {...getWorkStatus(message)}
        name="delivery {delivery} of {message}"
        from="message {message}"
        y={WORKER_Y}
      />
    {/key}
    {#if stage.controller && !board.steps.includes(CRASH) && !queue.completed.includes(message)}
      <text class="command" x={toPercent(LEFT + (i + 0.5) * PITCH)} y={WORKER_Y + 65}>
        finish
      </text>
    {/if}
  {/each}
  {#if board.mode !== 'individual'}
    {const offset = $derived(queue.acknowledged.length)}
    <SharedElement name="offset" x={toPercent(LEFT + offset * PITCH)} y={BROKER_Y}>
      <rect class="offset" x="-3" y="-10" width="6" height="68" rx="3" />
      <text class={['offset lane', { last: offset === MESSAGES.length }]} y="-14">offset</text>
    </SharedElement>
  {/if}
  <text class="small" x={toPercent(LEFT / 2)} y={GRID[1] - 6}>crash after</text>
  {#each ORDERS as order, i (order)}
    <text class="small" x={toPercent(LEFT + ((i + 0.5) * GRID[2]) / ORDERS.length)} y={GRID[1] - 6}>
      {order}
    </text>
  {/each}
  {#each MOMENTS as count (count)}
    <text class="small" x={toPercent(LEFT / 2)} y={GRID[1] + count * TILE_PITCH + 16}>
      {count} finished
    </text>
  {/each}
</ScheduleBoard>

<style>
text {
  text-anchor: middle;
}
.offset {
  fill: var(--accent);
}
.last {
  text-anchor: end;
}
</style>
