<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { drawMaglev } from './draw.ts';
import {
  buildTable,
  getSlot,
  isFull,
  listMoves,
  NAMES,
  SIZES,
  type trackingEngine,
} from './engine.ts';

/** The preference lists, the lookup table, and one connection through two balancers. */
const stage = getStage<typeof trackingEngine>();
const { state } = $derived(stage.frame);
const moves = $derived(listMoves(state));
const extra = $derived(moves.filter(({ isExtra }) => isExtra).length);

describePicture(() => {
  const { slots } = buildTable(state);
  return {
    'Lookup table':
      slots.length > 23
        ? NAMES.map(
            (name, server) => `${name}: ${slots.filter((each) => each === server).length} slots`,
          )
        : slots.map((server) => NAMES[server ?? -1] ?? 'free').join(', '),
    'Slot of the connection': isFull(state) && `${getSlot(state)}`,
    'Connection tables': state.entries.map(
      (server, i) => `Balancer ${i + 1}: ${NAMES[server ?? -1] ?? 'no entry'}`,
    ),
  };
});
</script>

<SketchStage
  draw={(canvas) => drawMaglev(canvas, state)}
  height={390}
  narrowHeight={402}
  keys={[
    { paint: 'a', meaning: 'A' },
    { paint: 'd', meaning: 'B' },
    { paint: 'b', meaning: 'C' },
    { paint: 'active', meaning: 'packet' },
    { paint: 'soft', isDashed: true, meaning: 'skipped: already taken' },
  ]}
>
  {#snippet panel()}
    <Moves
      columns={1}
      actions={[0, 1].map(
        (balancer) => [{ type: 'send', balancer }, `Send to balancer ${balancer + 1}`] as const,
      )}
    />
    <ConfigMenus
      menus={{ size: ['Table size', SIZES.map((size) => [size, `${size} slots`] as const)] }}
    />
    <PictureHint isHidden={!isFull(state)}>
      Press a server beside the balancers to fail or restore it.
    </PictureHint>
    <CompareBars
      title="Share of slots that moved"
      format={(count) => `${Math.round((100 * count) / state.config.size)}%`}
      max={state.config.size}
      isPending={!state.liveBefore}
      bars={[
        { name: 'Had to move', value: moves.length - extra },
        { name: 'Between healthy servers', value: extra, isCurrent: true },
      ]}
    />
  {/snippet}
</SketchStage>
