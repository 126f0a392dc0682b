<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { layOutWithPreview } from '../../kit/sketch-preview.ts';
import type { lockEngine } from './engine.ts';
import { HEIGHT, layOutLocking } from './layout.ts';
import { getName, isQueued, listLive, listPrecedences, listWaits, TRANSACTIONS } from './model.ts';
import Programs from './Programs.svelte';
import { PREVIEW } from './preview.ts';

/** The holders and queues of three locks, the wait-for graph, and the locks over time. */
const stage = getStage<typeof lockEngine>();
const { frame, frames, scenario } = $derived(stage);
const locks = $derived(frame.state);
const listStates = (last: number) => frames.slice(0, last + 1).map(({ state }) => state);

const ACTIONS = TRANSACTIONS.map(
  (transaction) => [{ type: 'run', transaction }, getName(transaction)] as const,
);

describePicture(() => ({
  Transactions: locks.statuses.map((status, i) => `${getName(i)} is ${status}`),
  Locks: listLive(locks)
    .filter((request) => !isQueued(locks, request))
    .map(({ transaction, mode, row }) => `${getName(transaction)} holds ${mode} on ${row}`)
    .join('; '),
  Waits: listWaits(locks)
    .map(({ from, to, row }) => `${getName(from)} waits for ${getName(to)} on ${row}`)
    .join('; '),
  Conflicts:
    locks.config.releasesEarly &&
    listPrecedences(locks)
      .map(({ from, to }) => `${getName(from)} must come before ${getName(to)}`)
      .join('; '),
}));
</script>

<Stage height={HEIGHT}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch
          shapes={layOutWithPreview(stage, PREVIEW, layout, ({ index }) =>
            layOutLocking(listStates(index), layout),
          )}
          {layout}
        />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={4} />
    <PictureHint>Run a transaction’s underlined line.</PictureHint>
    <Programs {locks} />
    {#if scenario.configSchema}
      <ConfigMenus
        menus={{
          releasesEarly: [
            'Release locks',
            [
              [false, 'at commit'],
              [true, 'after each line'],
            ],
          ],
          deadlocks: [
            'Deadlocks',
            [
              ['ignore', 'ignore'],
              ['detect', 'detect'],
              ['wound-wait', 'wound-wait'],
            ],
          ],
        }}
      />
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend>
      <SketchKey paint="data" meaning="lock: S shared, X exclusive" />
      <LegendItem meaning="waits for a lock">
        <rect
          x="-7"
          y="-7"
          width="14"
          height="14"
          rx="3"
          fill="none"
          style:stroke="var(--ink)"
          stroke-dasharray="4 3"
        />
      </LegendItem>
      <SketchKey paint="active" meaning="this step" />
    </Legend>
  {/snippet}
</Stage>
