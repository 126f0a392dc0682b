<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawWithPreview } from '../../kit/preview.ts';
import { drawTimestamps } from './draw-timestamp.ts';
import { drawVectors } from './draw-vector.ts';
import { type CartAction, type cartEngine, REPLICA_NAMES } from './engine.ts';
import { PREVIEW } from './preview.ts';
import VectorTable from './VectorTable.svelte';
import { formatTime, formatVector, uniteCarts } from './versions.ts';

/** The same writes to one cart, with version vectors and under last write wins. */
const stage = getStage<typeof cartEngine>();
const { frame, scenario } = $derived(stage);
const { versions, stamped } = $derived(frame.state);

const ACTIONS = [...REPLICA_NAMES].flatMap((name, replica): [CartAction, string][] => [
  [{ type: 'add', replica }, `Add at ${name}`],
  [{ type: 'send', replica }, `Send ${name} → ${REPLICA_NAMES[1 - replica]}`],
  [{ type: 'merge', replica }, `Merge at ${name}`],
]);
const bars = $derived([
  { name: 'Version vectors', value: uniteCarts(versions[0]!).length, isCurrent: true },
  { name: 'Last write wins', value: stamped[0]!.cart.length },
]);

describePicture(() => ({
  'Version vectors': versions.flatMap((held, replica) =>
    held.map(
      ({ vector, cart }) =>
        `${REPLICA_NAMES[replica]} holds ${formatVector(vector)}: ${cart.join(', ') || 'empty'}`,
    ),
  ),
  'Last write wins': stamped.map(
    ({ cart, time }, replica) =>
      `${REPLICA_NAMES[replica]} holds ${time === null ? 'nothing' : `${cart.join(', ')}, written at ${formatTime(time)}`}`,
  ),
}));
</script>

<SketchStage
  draw={(canvas) =>
    drawWithPreview(canvas, stage, PREVIEW, ({ state }) => [
      drawVectors(canvas, state),
      drawTimestamps(canvas, state),
    ])}
  height={376}
  narrowHeight={440}
  keys={[
    { paint: 'a', meaning: 'area that a version covers' },
    { paint: 'active', meaning: 'sibling' },
    { paint: 'bad', meaning: 'lost' },
  ]}
>
  {#snippet panel()}
    <Moves actions={ACTIONS} />
    {#if scenario.configSchema}
      <ConfigMenus
        menus={{
          lag: [
            'B’s clock',
            [
              [0, 'is correct'],
              [5, 'is 5 s slow'],
            ],
          ],
        }}
      />
      <VectorTable carts={frame.state} />
      <CompareBars title="Items that A has" {bars} max={5} format={String} />
    {/if}
  {/snippet}
</SketchStage>
