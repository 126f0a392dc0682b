<script lang="ts">
import { attachArrowKeys } from '#drawing/arrow-keys.ts';
import Switch from '#drawing/controls/Switch.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import Tile from '#drawing/Tile.svelte';
import { getStage } from '#player/stage-context.ts';
import { type lockBoardEngine, spellOrder } from '../engine/lock-board.ts';
import {
  countVerdict,
  createOrderConfig,
  type OrderOutcome,
  runAllOrders,
} from '../engine/lock-orders.ts';
import LockScene from './LockScene.svelte';
import OrderStrip from './OrderStrip.svelte';

/** One order of the two workers, above a tile for each order. */
const stage = getStage<typeof lockBoardEngine>();
const { frame, controller } = $derived(stage);
const board = $derived(frame.state);
const fence = $derived(board.lock.config.fence);
const outcomes = $derived(runAllOrders(createOrderConfig(fence)));

const OPTIONS = [
  ['none', 'No check'],
  ['write', 'Token on writes'],
  ['both', 'On reads too'],
  ['cas', 'Compare-and-set'],
] as const;
const VERDICTS = {
  lost: { tone: 'bad', text: 'lost', mark: 'M-4-4 4 4M4-4-4 4' },
  refused: { tone: 'neutral', text: 'rejected', mark: 'M-5 0H5' },
  saved: { tone: 'good', text: 'both saved', mark: 'M-5 0-1.5 3.5 5-4' },
} as const;
const COLUMNS = 14;
const TOP = 198;
const ROW_HEIGHT = 24;
const columns = $derived(Math.min(COLUMNS, outcomes.length));
const pitch = $derived(outcomes.length > COLUMNS ? ROW_HEIGHT : 2 * ROW_HEIGHT);
const getLeft = (i: number): string => toPercent((i % columns) / columns);
const getTop = (i: number): number => TOP + Math.floor(i / columns) * pitch;

function watch({ order }: OrderOutcome) {
  controller?.act({ type: 'watch', order });
  controller?.playToEnd('story');
}
</script>

<Stage height={TOP + 5 * ROW_HEIGHT} panel={controller && panel} isPanelBrief>
  {#snippet picture()}
    <LockScene lock={board.lock} event={frame.events.at(-1)} />
    <OrderStrip {board} y={168} />
    {#each outcomes as { order, verdict }, i (order)}
      {const { tone, mark } = $derived(VERDICTS[verdict])}
      <svg x={getLeft(i)} y={getTop(i)} width={toPercent(1 / columns)} overflow="visible">
        <svg x="5%" width="90%" overflow="visible">
          {#if board.showsTiles}
            {#key verdict}
              <g data-shared-id="tile {order} {verdict}">
                <Tile width="100%" height={pitch - 2} {tone} isFilled />
                <svg x="50%" y={pitch / 2 - 3} overflow="visible">
                  <path class="mark {tone}" d={mark} />
                </svg>
              </g>
            {/key}
            {#if order === board.order}<rect
                class="ring"
                y="-1"
                width="100%"
                height={pitch - 1}
                rx="5"
              />{/if}
          {:else}<Tile width="100%" height={pitch} tone="flat" />{/if}
        </svg>
      </svg>
    {/each}
  {/snippet}
  {#snippet overlay()}
    {#if controller && board.showsTiles}
      <div data-arrows {@attach attachArrowKeys(columns)}>
        {#each outcomes as outcome, i (outcome.order)}
          <button
            type="button"
            aria-label="Run {spellOrder(outcome.order)}: {VERDICTS[outcome.verdict].text}"
            style="left:{getLeft(i)};top:{getTop(i)}px;width:{toPercent(
              1 / columns,
            )};height:{pitch}px"
            onclick={() => watch(outcome)}
          ></button>
        {/each}
      </div>
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend>
      {#each ['lost', 'refused', 'saved'] as const as verdict (verdict)}
        {const { text, mark } = $derived(VERDICTS[verdict])}
        <LegendItem
          meaning={board.showsTiles ? `${text}: ${countVerdict(outcomes, verdict)}` : text}
          width={10}
        >
          <path class="mark" d={mark} />
        </LegendItem>
      {/each}
    </Legend>
  {/snippet}
</Stage>

{#snippet panel()}
  <div class="checks by-hand">
    <Switch
      labelPlace="above"
      isStretched
      label="What the storage service checks"
      options={OPTIONS}
      value={fence}
      onchange={(fence) => controller?.act({ type: 'tiles', fence })}
    />
  </div>
{/snippet}

<style>
.mark,
.ring {
  fill: none;
  stroke: var(--ink);
  stroke-width: 2.2;
  stroke-linecap: round;
}
.mark.good {
  stroke: var(--on-fresh);
}
.mark.bad {
  stroke: var(--on-danger);
}
.ring {
  stroke: var(--accent);
  stroke-width: 4;
}
.checks {
  font-size: 13px;
}
@container (width < 300px) {
  .checks :global(.options) {
    flex-direction: column;
  }
}
</style>
