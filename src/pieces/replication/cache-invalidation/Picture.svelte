<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawWithPreview } from '../../kit/preview.ts';
import RoundMoves from '../../kit/RoundMoves.svelte';
import { listRoundFrames } from '../../kit/rounds.ts';
import { drawCaches, getCacheContent, getName, HEIGHT } from './draw.ts';
import { type cacheEngine, staysStale } from './engine.ts';
import { countStaleOrders, ORDERS } from './orders.ts';
import { PREVIEW } from './preview.ts';

const stage = getStage<typeof cacheEngine>();
const { frame, frames } = $derived(stage);
const { config, systems } = $derived(frame.state);
const history = $derived(listRoundFrames(frames, frame.index));

/** Index of the system that a phone shows. */
let chosen = $state(0);

describePicture(() => ({
  Caches: [
    ['Design', 'Cache', 'Database', 'Reader’s next step'],
    ...systems.map((system) => [
      getName(system),
      getCacheContent(system)[1],
      `${system.database}`,
      system.readerNext,
    ]),
  ],
}));
</script>

<SketchStage
  draw={(canvas) =>
    drawWithPreview(canvas, stage, PREVIEW, ({ index }) =>
      drawCaches(canvas, listRoundFrames(frames, index), chosen),
    )}
  height={HEIGHT}
  panelWidth={290}
  isPanelBrief={config.game !== undefined}
  onaction={(tab: { index: number }) => (chosen = tab.index)}
  keys={[
    { paint: 'data', meaning: 'old price' },
    { paint: 'done', meaning: 'new price' },
    { paint: 'bad', meaning: 'stale' },
    { paint: 'blue', meaning: 'lease: permits one set' },
  ]}
>
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'reader' }, 'Step reader'],
        [{ type: 'writer' }, 'Step writer'],
      ]}
    />
    <RoundMoves />
    {#if !config.game}
      <Moves columns={1} actions={[[{ type: 'restart' }, 'Start again']]} />
      <ConfigMenus
        menus={{
          writer: [
            'Writer',
            [
              ['update-delete', 'update, then delete'],
              ['delete-update', 'delete, then update'],
              ['update-set', 'update, then set 12'],
            ],
          ],
        }}
      />
      <CompareBars
        title="Step sequences that end stale"
        bars={systems.map((system) => ({
          name: getName(system),
          value: countStaleOrders(config.writer, system.hasLeases),
          isCurrent: true,
        }))}
        max={ORDERS.length}
        format={(count) => `${count} of ${ORDERS.length}`}
        isPending={history.length < frames.length &&
          !history.some(({ state }) => staysStale(state))}
      />
    {/if}
  {/snippet}
</SketchStage>
