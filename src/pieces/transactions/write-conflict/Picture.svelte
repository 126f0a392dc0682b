<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawWithPreview } from '../../kit/preview.ts';
import { drawCounter } from './draw.ts';
import {
  CONFLICT,
  type CounterState,
  type counterEngine,
  getName,
  getStored,
  listConflicts,
  listPlainWrites,
} from './engine.ts';
import { PREVIEW } from './preview.ts';

/** Two transactions and the document between them, over time. */
const stage = getStage<typeof counterEngine>();
const { frame } = $derived(stage);
const [conflict] = $derived(listConflicts(frame.state));

const listRows = (counter: CounterState): [string, string][] => [
  ['Committed likes', `${getStored(counter)}`],
  ['Aborts', `${listConflicts(counter).length}`],
];

describePicture(() => ({
  Document: `${getStored(frame.state)} likes`,
  Operations: frame.state.operations
    .map(({ transaction, kind, value }) => `${getName(transaction)}: ${kind} ${value}`)
    .join('; '),
  'Values written without transactions': listPlainWrites(frame.state)
    .map(({ value }) => value)
    .join(', then '),
}));
</script>

<SketchStage
  draw={(canvas) =>
    drawWithPreview(canvas, stage, PREVIEW, ({ state }) => drawCounter(canvas, state))}
  height={384}
  narrowHeight={452}
  keys={[
    {
      paint: 'clear',
      outline: 'soft',
      isDashed: true,
      drawnAs: '[data-shared-id*=pending]',
      meaning: 'uncommitted',
    },
    { paint: 'data', meaning: 'committed value' },
    { paint: 'failed', meaning: 'refused' },
  ]}
>
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[0, 1].map(
        (transaction) => [{ type: 'step', transaction }, `Step ${getName(transaction)}`] as const,
      )}
    />
    <ConfigMenus
      menus={{
        retries: [
          'On an error',
          [
            [true, 'retry'],
            [false, 'give up'],
          ],
        ],
      }}
    />
    <StateTable rows={listRows(frame.state)} previous={listRows(stage.previous.state)} />
    <p style:visibility={conflict ? undefined : 'hidden'}>
      <strong>The error that aborted {getName(conflict?.transaction ?? 1)}</strong><br />code: {CONFLICT.code}<br
      />codeName: {CONFLICT.codeName}<br />label: {CONFLICT.errorLabels[0]}
    </p>
  {/snippet}
</SketchStage>

<style>
p {
  margin: 4px 0;
  color: var(--soft);
}
</style>
