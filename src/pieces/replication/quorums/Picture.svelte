<script lang="ts">
import { formatCount } from '#core/format.ts';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawWithPreview } from '../../kit/preview.ts';
import { placeColumns } from './columns.ts';
import { drawButtons, drawHistory } from './draw.ts';
import type { QuorumAction, quorumEngine } from './engine.ts';
import { HEIGHT } from './layout.ts';
import { FALLBACKS, listHinted, NODE_NAMES, REPLICAS } from './model.ts';
import OverlapTable from './OverlapTable.svelte';
import { PREVIEW } from './preview.ts';

/** The versions of one key on its replicas over time, with the quorum of each read and write. */
const stage = getStage<typeof quorumEngine>();
const { frame, frames, scenario } = $derived(stage);
const { config, stored, confirmed, isCut } = $derived(frame.state);
const history = $derived(frames.slice(0, frame.index + 1));
const hasRead = $derived(history.some(({ action }) => action?.type === 'read'));
const hasFallbacks = $derived(history.some(({ state }) => state.isCut));

const SIZES = [1, 2, 3].map((size) => [size, formatCount(size, 'reply', 'replies')] as const);
const actions: [QuorumAction, string][] = $derived([
  [{ type: 'write' }, 'Write'],
  [{ type: 'read', isReversed: false }, 'Read, A\u00a0first'],
  [{ type: 'read', isReversed: true }, `Read, ${isCut ? 'B' : 'C'}\u00a0first`],
  isCut ? [{ type: 'heal' }, 'Heal the network'] : [{ type: 'cut' }, 'Cut the network'],
  [{ type: 'sloppy' }, 'Retry as sloppy'],
  [{ type: 'handoff' }, 'Hand off'],
]);

describePicture(() => ({
  Replicas: REPLICAS.map((node) => `${NODE_NAMES[node]} holds v${stored[node]}`),
  Hints: listHinted(frame.state)
    .map(
      (node) =>
        `${NODE_NAMES[FALLBACKS[node]!]} holds v${stored[FALLBACKS[node]!]} for ${NODE_NAMES[node]}`,
    )
    .join('; '),
  'Latest confirmed write': confirmed > 0 ? `v${confirmed}` : 'none',
  Partition: isCut && 'the reader, A and B are separated from the writer, C, D and E',
}));

const LOOP = 'M-5-3a5 5 0 0 1 10 0v6a5 5 0 0 1-10 0z';
</script>

<SketchStage
  draw={(canvas) => [
    drawWithPreview(canvas, stage, PREVIEW, ({ index }) =>
      drawHistory(canvas, placeColumns(canvas, frames.slice(0, index + 1)), hasFallbacks),
    ),
    drawButtons(placeColumns(canvas, history)),
  ]}
  height={HEIGHT}
  keys={[
    { paint: 'plain', path: LOOP, meaning: 'write quorum' },
    { paint: 'accent', path: LOOP, meaning: 'read quorum' },
    { paint: 'bad', sample: 'cross', drawnAs: 'circle[style*=danger]', meaning: 'lost' },
  ]}
>
  {#snippet panel()}
    <Moves {actions} />
    {#if scenario.configSchema}
      <p class="by-hand">After a write, press a message to lose it.</p>
      <ConfigMenus menus={{ w: ['Write, W', SIZES], r: ['Read, R', SIZES] }} />
      <div class={{ 'not-yet': !hasRead }}><OverlapTable {...config} /></div>
    {/if}
  {/snippet}
</SketchStage>

<style>
p {
  margin: 4px 0;
  color: var(--soft);
}
</style>
