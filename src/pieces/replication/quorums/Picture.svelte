<script lang="ts">
import { formatCount } from '#core/format.ts';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import SketchButtons from '../../kit/SketchButtons.svelte';
import { layOutWithPreview } from '../../kit/sketch-preview.ts';
import { placeColumns } from './columns.ts';
import type { QuorumAction, quorumEngine } from './engine.ts';
import { layOutHistory, listTargets } from './layout.ts';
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
</script>

<Stage height={368}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch
          shapes={layOutWithPreview(stage, PREVIEW, layout, ({ index }) =>
            layOutHistory(placeColumns(frames.slice(0, index + 1), layout), hasFallbacks, layout),
          )}
          {layout}
        />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet overlay()}
    <SketchButtons listTargets={(layout) => listTargets(placeColumns(history, layout))} />
  {/snippet}
  {#snippet panel()}
    <Moves {actions} />
    {#if scenario.configSchema}
      <p class="by-hand">After a write, press a message to lose it.</p>
      <ConfigMenus menus={{ w: ['Write, W', SIZES], r: ['Read, R', SIZES] }} />
      <div class:not-yet={!hasRead}><OverlapTable {...config} /></div>
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend>
      {#each [['ink', 'write quorum'], ['accent', 'read quorum']] as const as [token, meaning] (token)}
        <LegendItem {meaning}>
          <rect
            x="-5"
            y="-8"
            width="10"
            height="16"
            rx="5"
            fill="none"
            style:stroke="var(--{token})"
            stroke-width="2"
          />
        </LegendItem>
      {/each}
      <LegendItem meaning="lost" drawnAs="circle[style*=danger]">
        <circle r="8" style:fill="var(--danger)" />
        <path d="M-3-3 3 3M3-3-3 3" style:stroke="var(--eye)" stroke-width="1.5" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
p {
  margin: 4px 0;
  color: var(--soft);
}
</style>
