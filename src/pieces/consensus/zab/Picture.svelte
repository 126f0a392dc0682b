<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import SketchButtons from '../../kit/SketchButtons.svelte';
import type { zabEngine } from './engine.ts';
import { layOut, listTargets } from './layout.ts';
import { type Ensemble, formatZxid, getRole, getValue, MAX_WRITES, NAMES } from './model.ts';

const stage = getStage<typeof zabEngine>();
const { frame } = $derived(stage);

const listRows = ({ servers, epoch }: Ensemble): [string, string][] => [
  ['Epoch', `${epoch}`],
  ...servers.map(({ log }, i): [string, string] => [
    `Last zxid at ${NAMES[i]}`,
    formatZxid(log.at(-1)),
  ]),
];

describePicture(() => ({
  Servers: [
    ['Server', 'Role', 'Log', 'Value of x'],
    ...frame.state.servers.map((each, i) => [
      NAMES[i]!,
      getRole(frame.state, i),
      each.log.map(formatZxid).join(', ') || 'empty',
      `${getValue(each)}`,
    ]),
  ],
}));
</script>

<Stage height={348}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch shapes={layOut(frame.state, frame.action, layout)} {layout} />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet overlay()}
    <SketchButtons listTargets={(layout) => listTargets(frame.state, layout)} />
  {/snippet}
  {#snippet panel()}
    <Moves columns={1} actions={[[{ type: 'write' }, 'Write x']]} />
    <Moves
      actions={NAMES.map((name, server) => [{ type: 'read', server }, `Read at ${name}`] as const)}
    />
    <Moves
      actions={NAMES.map((name, server) => [{ type: 'sync', server }, `Sync at ${name}`] as const)}
    />
    <p class="by-hand">
      {frame.state.writes === MAX_WRITES
        ? 'The logs have room for only four writes. Step back to send others.'
        : 'Press a server to crash or restart it, or a proposal to deliver it.'}
    </p>
    <StateTable rows={listRows(frame.state)} previous={listRows(stage.previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend>
      <SketchKey paint="active" meaning="in flight" />
      <SketchKey paint="data" meaning="logged" />
      <SketchKey paint="done" meaning="committed" />
    </Legend>
  {/snippet}
</Stage>

<style>
p {
  margin: 6px 0;
  color: var(--soft);
}
</style>
