<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import Counter from './Counter.svelte';
import Disks from './Disks.svelte';
import { CLIENTS, countBytes, DISK_COUNT, type ObjectState, type objectEngine } from './engine.ts';

/** The shards of an object on their disks, or two clients that compete for one object. */
const stage = getStage<typeof objectEngine>();
const { frame, previous, frames } = $derived(stage);
const { config, clients, shards } = $derived(frame.state);

const DISKS = [...Array(DISK_COUNT).keys()];
const LAYOUT_MENU = {
  layout: [
    'Store as',
    [
      ['4+2', '4 data + 2 parity'],
      ['2+4', '2 data + 4 parity'],
      ['replicas', '3 replicas'],
    ],
  ],
} as const;
const PUT_MENU = {
  isConditional: [
    'Clients write',
    [
      [false, 'unconditionally'],
      [true, 'with If-Match'],
    ],
  ],
} as const;

const requests = $derived(
  [...clients.keys()].flatMap((client) => {
    const name = config.isCounter ? `as ${CLIENTS[client]}` : 'object';
    return [
      [{ type: 'get', client }, `Read ${name}`],
      [{ type: 'put', client }, `Write ${name}`],
    ] as const;
  }),
);
const faults = $derived(
  DISKS.map((disk) =>
    shards[disk] === null
      ? ([{ type: 'repair', disk }, `Repair ${disk + 1}`] as const)
      : ([{ type: 'fail', disk }, `Fail disk ${disk + 1}`] as const),
  ),
);

const getRows = (state: ObjectState) =>
  [
    ['Bytes on all disks', String(countBytes(state, DISKS))],
    ['Bytes read in this step', String(countBytes(state, state.access.read))],
    ['Bytes written in this step', String(countBytes(state, state.access.written))],
  ] as const;
</script>

<Stage height={304}>
  {#snippet picture()}
    {#if config.isCounter}
      <Counter history={frames.slice(0, frame.index + 1).map(({ state }) => state)} />
    {:else}
      <Disks state={frame.state} isRequest={frame.action !== null && 'client' in frame.action} />
    {/if}
  {/snippet}
  {#snippet panel()}
    <div>
      <Moves actions={requests} columns={2} />
      {#if !config.isCounter}<Moves actions={faults} />{/if}
    </div>
    <ConfigMenus menus={config.isCounter ? PUT_MENU : LAYOUT_MENU} />
    {#if !config.isCounter}<StateTable
        rows={getRows(frame.state)}
        previous={getRows(previous.state)}
      />{/if}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={config.isCounter
        ? [['active', 'this step']]
        : [
            ['calm', 'data'],
            ['card', 'parity'],
            ['fresh', 'rebuilt'],
          ]}
    >
      <LegendItem meaning="read"><path d="M0 7V-7m-5 6 5-6 5 6" /></LegendItem>
      <LegendItem meaning="write"><path d="M0-7V7m-5-6 5 6 5-6" /></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
div {
  display: grid;
  gap: 2px;
}
path {
  fill: none;
  stroke: var(--accent);
  stroke-width: 3;
}
</style>
