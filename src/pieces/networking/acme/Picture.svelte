<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import LadderDiagram from '#drawing/sequence/LadderDiagram.svelte';
import SequenceKey from '#drawing/sequence/SequenceKey.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { listLanes, toStep } from './diagram.ts';
import { type AcmeState, type acmeEngine, getAuthorization, getToken } from './engine.ts';
import Validity from './Validity.svelte';

/** The messages of the latest order, above the lifetime of each server's certificate. */
const stage = getStage<typeof acmeEngine>();
const { frame, previous, frames } = $derived(stage);

const MENUS = {
  addsServer: [
    'Server B',
    [
      [true, 'Added on day 30'],
      [false, 'Never added'],
    ],
  ],
} as const;

function listRows(state: AcmeState) {
  const file = state.isPublished ? getToken(state) : 'none';
  return [
    ['Order', state.order ?? 'none'],
    ['Authorization and challenge', getAuthorization(state) ?? 'none'],
    ['File on server A', file],
    ['File on server B', state.config.isShared && state.servers === 2 ? file : 'none'],
  ] as const;
}
</script>

<Stage height={376}>
  {#snippet picture()}
    <LadderDiagram
      lanes={listLanes(frame.state)}
      steps={frames.map(toStep)}
      index={frame.index}
      rows={11}
      lastPreview={frames.findIndex(({ state }) => state.order === 'valid')}
      rowHeight={23}
    />
    <Validity site={frame.state} y={299} />
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'order' }, 'Order certificate'],
        [{ type: 'advance' }, 'Wait 30 days'],
      ]}
    />
    <ConfigMenus menus={MENUS} />
    <StateTable rows={listRows(frame.state)} previous={listRows(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['fresh', 'certificate'],
        ['danger', 'failure'],
      ]}
    >
      <SequenceKey kind="planned" meaning="still to come" />
    </Legend>
  {/snippet}
</Stage>
