<script lang="ts">
import { attachArrowKeys } from '#drawing/arrow-keys.ts';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import Switch from '#drawing/Switch.svelte';
import Tile from '#drawing/Tile.svelte';
import type { StageProps } from '#player/stage.ts';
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
const { frame, controller }: StageProps<typeof lockBoardEngine> = $props();
const board = $derived(frame.state);
const fence = $derived(board.lock.config.fence);
const outcomes = $derived(runAllOrders(createOrderConfig(fence)));

const OPTIONS = [
  ['none', 'No check'],
  ['write', 'Token on writes'],
  ['both', 'On reads too'],
  ['cas', 'Same value, no lock'],
] as const;
const VERDICTS = {
  lost: { tone: 'bad', text: 'lose a write', mark: 'M-4-4 4 4M4-4-4 4' },
  refused: { tone: 'neutral', text: 'refuse one', mark: 'M-5 0H5' },
  saved: { tone: 'good', text: 'save both', mark: 'M-5 0-1.5 3.5 5-4' },
} as const;
const COLUMNS = 14;
const TOP = 198;
const ROW_HEIGHT = 24;
const LEGEND_Y = 327;
const columns = $derived(Math.min(COLUMNS, outcomes.length));
const pitch = $derived(outcomes.length > COLUMNS ? ROW_HEIGHT : 2 * ROW_HEIGHT);
const getLeft = (i: number): string => toPercent((i % columns) / columns);
const getTop = (i: number): number => TOP + Math.floor(i / columns) * pitch;

function watch({ order }: OrderOutcome) {
  controller?.act({ type: 'watch', order });
  controller?.playToEnd('story');
}
</script>

<div class="lock">
  <Stage height={334}>
    {#snippet picture()}
      <LockScene lock={board.lock} event={frame.events.at(-1)} />
      <OrderStrip {board} y={168} />
      {#each outcomes as { order, verdict }, i (order)}
        {@const { tone, mark } = VERDICTS[verdict]}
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
      {#each board.showsTiles ? (['lost', 'refused', 'saved'] as const) : [] as verdict, i (verdict)}
        <svg x={toPercent([0.02, 0.38, 0.71][i]!)} y={LEGEND_Y} overflow="visible">
          <path class="mark" d={VERDICTS[verdict].mark} />
          <text class="legend" x="10" y="4.5">
            {countVerdict(outcomes, verdict)}
            {VERDICTS[verdict].text}
          </text>
        </svg>
      {/each}
    {/snippet}
    {#snippet overlay()}
      {#if controller && board.showsTiles}
        <div data-arrows {@attach attachArrowKeys(columns)}>
          {#each outcomes as outcome, i (outcome.order)}
            <button
              type="button"
              aria-label="Watch {spellOrder(outcome.order)}: {VERDICTS[outcome.verdict].text}"
              style="left:{getLeft(i)};top:{getTop(i)}px;width:{toPercent(
                1 / columns,
              )};height:{pitch}px"
              onclick={() => watch(outcome)}
            ></button>
          {/each}
        </div>
      {/if}
    {/snippet}
  </Stage>
  <div class="bar by-hand">
    {#if controller}
      <Switch
        label="What the store checks"
        isLabelHidden
        options={OPTIONS}
        value={fence}
        onchange={(fence) => controller.act({ type: 'tiles', fence })}
      />
    {/if}
  </div>
</div>

<style>
.lock {
  width: 100%;
  max-width: 720px;
  margin-inline: auto;
}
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
.legend {
  font-size: 13px;
}
.bar {
  height: 44px;
  margin-top: 4px;
  font-size: 15px;
  line-height: 1.1;
}
.bar :global(:is(.switch, .options)) {
  display: grid;
  grid-auto-columns: 1fr;
  grid-auto-flow: column;
}
:global(html[data-js]:not([data-controls]) .inviting) .bar {
  visibility: hidden;
}
:global([data-min-font]) .bar {
  display: none;
}
@container (width < 560px) {
  .bar {
    font-size: 13px;
  }
  .bar :global(.options button) {
    padding: 0 4px;
  }
}
</style>
