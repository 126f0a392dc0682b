<script lang="ts">
import Cells from '#drawing/Cells.svelte';
import CompareBars from '#drawing/CompareBars.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { type echoEngine, listSockets } from './engine.ts';
import Lane from './Lane.svelte';
import { type Api, BATCH_SIZES, isIdle, type Operation, REQUESTS } from './model.ts';

/** The requests, and how each server handles the current batch of them. */
const stage = getStage<typeof echoEngine>();
const { frame, previous } = $derived(stage);
const { config, arrived, epoll, uring } = $derived(frame.state);
const before = $derived(previous.state);
const sockets = $derived(listSockets(frame.state));

const ACTIONS = [[{ type: 'serve' }, 'Serve a whole batch']] as const;
const MENUS = {
  batch: ['Requests', BATCH_SIZES.map((size) => [size, `${size} at a time`] as const)],
} as const;
/** Calls of the epoll server, in the order of its steps. Reads and writes are above their operations. */
const EPOLL_CALLS = [
  { text: 'wait', left: 0.01, width: 0.175 },
  { text: 'read', left: 0.195, width: 0.39 },
  { text: 'write', left: 0.595, width: 0.39 },
];
const SLOTS = 4;

const requests = $derived(
  Array.from({ length: REQUESTS }, (_, i) => {
    const isServed =
      i < arrived - config.batch || (isIdle('epoll', epoll) && isIdle('uring', uring));
    return { text: i + 1, tone: i >= arrived ? 'dashed' : isServed ? 'done' : 'data' } as const;
  }),
);

const epollArrows = $derived(
  EPOLL_CALLS.slice(0, epoll.step).flatMap(({ left, width }, step) =>
    step === 0
      ? [left + width / 2]
      : sockets.map((_, i) => left - 0.005 + (0.4 * (i + 0.5)) / config.batch),
  ),
);
/** The second and the fifth step of the io_uring server are system calls. */
const uringArrows = $derived([0.565, 0.61].filter((_, i) => uring.step >= 2 + 3 * i));

const hasMoved = (api: Api) => frame.state[api] !== before[api];

function getCallTone(step: number) {
  if (step >= epoll.step) return 'empty';
  const isLatest = step === epoll.step - 1 || hasMoved('uring');
  return hasMoved('epoll') && isLatest ? 'active' : 'plain';
}

/** Entries that have been taken from a queue stay visible as outlines. */
const taken = $derived(uring.step < 2 ? [] : uring.performed.slice(-config.batch));

const toSlots = (queue: readonly Operation[]) =>
  Array.from({ length: SLOTS }, (_, i) => {
    const entry = queue[i] ?? taken[i];
    if (!entry) return { tone: 'dashed' } as const;
    const text = `${entry.kind[0]}${entry.socket}`;
    if (queue.length === 0) return { text, tone: 'dashed' } as const;
    return { text, id: text, tone: hasMoved('uring') ? 'active' : 'data' } as const;
  });

const queues = $derived([
  { name: 'submission', left: 0.19, right: 0.53, queue: uring.submissions, note: 'submitted' },
  { name: 'completion', left: 0.64, right: 0.99, queue: uring.completions, note: 'results taken' },
]);
const compare = (field: 'calls' | 'performed') => [
  { name: 'epoll', value: epoll[field].length },
  { name: 'io_uring', value: uring[field].length },
];

describePicture(() => ({
  Requests: `${arrived} of ${REQUESTS} have arrived`,
  ...Object.fromEntries(
    queues.map(({ name, queue }) => [
      `io_uring’s ${name} queue`,
      queue.map(({ kind, socket }) => `${kind} socket ${socket}`),
    ]),
  ),
}));
</script>

<Stage height={360} panelWidth={280}>
  {#snippet picture()}
    <text class="lane" y="14">Requests, one per socket</text>
    <Cells title={null} name="request" rows={[requests]} y={20} rowHeight={28} />
    <g transform="translate(0 47)">
      <Lane
        name="epoll"
        server={epoll}
        before={before.epoll}
        {sockets}
        arrows={epollArrows}
        depth={76}
      >
        {#each EPOLL_CALLS as call, step (step)}
          <DataCell name="call {step}" {...call} y={42} height={25} tone={getCallTone(step)} />
        {/each}
      </Lane>
    </g>
    <g class="rings" transform="translate(0 180)">
      <Lane
        name="io_uring"
        server={uring}
        before={before.uring}
        {sockets}
        arrows={uringArrows}
        depth={126}
        isBatched
      >
        <DataCell
          name="enter"
          text="io_uring_enter"
          left={0.38}
          width={0.42}
          y={42}
          height={25}
          tone={hasMoved('uring') && uring.calls !== before.uring.calls
            ? 'active'
            : uring.step < 2
              ? 'empty'
              : 'plain'}
        />
        <text class="small" x="5" y="95">shared</text>
        <text class="small" x="5" y="115">memory</text>
        {#each queues as { name, left, right, queue, note } (name)}
          {const x = $derived(toPercent((left + right) / 2))}
          <text class="queue" {x} y="83">{name} queue</text>
          <Cells title={null} {name} rows={[toSlots(queue)]} {left} {right} y={89} rowHeight={31} />
          <text class="small" {x} y="130" text-anchor="middle">
            {queue.length === 0 && taken.length > 0 ? note : ''}
          </text>
        {/each}
      </Lane>
    </g>
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={1} />
    <ConfigMenus menus={MENUS} />
    <CompareBars title="System calls" bars={compare('calls')} max={36} format={String} />
    <CompareBars
      title="Reads and writes in the kernel"
      bars={compare('performed')}
      max={36}
      format={String}
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'waiting'],
        ['active', 'this step'],
        ['fresh', 'done'],
      ]}
    >
      <LegendItem meaning="system call in this batch">
        <path d="M-2-8V0h-4l6 9 6-9h-4V-8z" fill="currentColor" />
      </LegendItem>
      <LegendItem meaning="read, write of socket 1" width={42}>
        <text y="5" text-anchor="middle" fill="currentColor" font-weight="700">r1, w1</text>
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.queue {
  font-size: var(--stage-small);
  font-weight: 700;
  text-anchor: middle;
}
@container (max-width: 339px) {
  .rings {
    --stage-small: 12px;
  }
}
</style>
