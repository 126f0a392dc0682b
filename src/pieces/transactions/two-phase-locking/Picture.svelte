<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { drawWithPreview } from '../../kit/preview.ts';
import { drawLocking, HEIGHT } from './draw.ts';
import type { lockEngine } from './engine.ts';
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

<SketchStage
  draw={(canvas) =>
    drawWithPreview(canvas, stage, PREVIEW, ({ index }) => drawLocking(canvas, listStates(index)))}
  height={HEIGHT}
  keys={[
    { paint: 'data', meaning: 'lock: S shared, X exclusive' },
    { paint: 'plain', isDashed: true, meaning: 'waits for a lock' },
    { paint: 'active', meaning: 'this step' },
  ]}
>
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
</SketchStage>
