<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawButtons, drawEnsemble } from './draw.ts';
import type { zabEngine } from './engine.ts';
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

<SketchStage
  draw={(canvas) => [
    drawEnsemble(canvas, frame.state, frame.action),
    drawButtons(canvas, frame.state),
  ]}
  height={348}
  keys={[
    { paint: 'active', meaning: 'in flight' },
    { paint: 'data', meaning: 'logged' },
    { paint: 'done', meaning: 'committed' },
  ]}
>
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
</SketchStage>

<style>
p {
  margin: 6px 0;
  color: var(--soft);
}
</style>
