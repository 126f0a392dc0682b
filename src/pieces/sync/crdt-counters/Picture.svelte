<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import SceneStage from '../../kit/SceneStage.svelte';
import { addPreview } from '../../kit/scene-preview.ts';
import { formatValue, NAMES } from './crdt.ts';
import { type CounterState, type counterEngine, isSet, mergeAll } from './engine.ts';
import { HEIGHT, layOutReplicas } from './layout.ts';
import { PREVIEW } from './preview.ts';

const stage = getStage<typeof counterEngine>();
const { frame, frames, previous } = $derived(stage);
const { type, isGame = false } = $derived(frame.state.config);
const hasTags = $derived(isSet(frame.state));

/** Messages around the circle of replicas, and then those in the opposite direction. */
const SENDS = [1, 2].flatMap((offset) =>
  NAMES.map((name, from) => {
    const to = (from + offset) % NAMES.length;
    return [{ type: 'send', from, to }, `Send ${name}→${NAMES[to]}`] as const;
  }),
);
const listUpdates = (action: 'add' | 'remove', verb: string) =>
  NAMES.map((name, replica) => [{ type: action, replica }, `${verb} at ${name}`] as const);
const updates = $derived([
  ...listUpdates('add', hasTags ? 'Add' : '+1'),
  ...(type === 'g-counter' ? [] : listUpdates('remove', hasTags ? 'Remove' : '−1')),
]);

const listRows = (state: CounterState) =>
  [
    [hasTags ? 'Once all have merged' : 'Likes in total', formatValue(type, mergeAll(state))],
    ['A, B, C show', state.replicas.map(({ crdt }) => formatValue(type, crdt)).join(', ')],
  ] as const;

describePicture(() => ({
  Replicas: [
    ['Replica', 'Adds from A, B, C', hasTags ? 'Cancelled tags' : 'Decrements', 'Value'],
    ...frame.state.replicas.map(({ crdt }, i) => [
      NAMES[i]!,
      crdt.adds.join(', '),
      crdt.removes.join(', '),
      formatValue(type, crdt),
    ]),
  ],
  'With one number instead':
    !hasTags &&
    frame.state.replicas.map(
      ({ byMaximum, byAddition }, i) =>
        `${NAMES[i]}: ${byMaximum} by maximum, ${byAddition} by addition`,
    ),
}));
</script>

<SceneStage
  heights={[HEIGHT, HEIGHT]}
  isPanelBrief={isGame}
  layOut={addPreview(stage, PREVIEW, (scene, { index }) =>
    layOutReplicas(scene, frames.slice(0, index + 1)),
  )}
>
  {#snippet panel()}
    <Moves actions={isGame ? SENDS : [...updates, ...SENDS.slice(0, NAMES.length)]} />
    {#if !isGame}
      <Moves columns={1} actions={[[{ type: 'repeat' }, 'Repeat the last message']]} />
      <StateTable rows={listRows(frame.state)} previous={listRows(previous.state)} />
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['a', 'from A'],
        ['b', 'from B'],
        ['c', 'from C'],
        ['active', 'new'],
      ]}
      outlines={type === 'g-counter' ? [] : [['dashed', hasTags ? 'cancelled' : 'decrement']]}
    />
  {/snippet}
</SceneStage>
