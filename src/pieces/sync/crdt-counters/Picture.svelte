<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawWithPreview } from '../../kit/preview.ts';
import { formatValue, NAMES } from './crdt.ts';
import { drawReplicas, HEIGHT } from './draw.ts';
import { type CounterState, type counterEngine, isSet, mergeAll } from './engine.ts';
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

<SketchStage
  draw={(canvas) =>
    drawWithPreview(canvas, stage, PREVIEW, ({ index }) =>
      drawReplicas(canvas, frames.slice(0, index + 1)),
    )}
  height={HEIGHT}
  isPanelBrief={isGame}
  keys={[
    { paint: 'solid-a', meaning: 'from A' },
    { paint: 'solid-b', meaning: 'from B' },
    { paint: 'solid-c', meaning: 'from C' },
    { paint: 'active', meaning: 'new' },
    type !== 'g-counter' && {
      paint: 'clear',
      outline: 'soft',
      isDashed: true,
      drawnAs: 'rect[stroke-dasharray]',
      meaning: hasTags ? 'cancelled' : 'decrement',
    },
  ]}
>
  {#snippet panel()}
    <Moves actions={isGame ? SENDS : [...updates, ...SENDS.slice(0, NAMES.length)]} />
    {#if !isGame}
      <Moves columns={1} actions={[[{ type: 'repeat' }, 'Repeat the last message']]} />
      <StateTable rows={listRows(frame.state)} previous={listRows(previous.state)} />
    {/if}
  {/snippet}
</SketchStage>
