<script lang="ts" module>
/** Rectangle in the picture: `x` and `width` are fractions of its width, the others CSS pixels. */
export type Area = readonly [x: number, y: number, width: number, height: number];
</script>

<script lang="ts" generics="Config extends ScheduleConfig<string>">
import Button from '#drawing/controls/Button.svelte';
import type { Snippet } from 'svelte';
import type { PlayableEngine } from '#core/engine.ts';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import Switch from '#drawing/controls/Switch.svelte';
import Tile from '#drawing/Tile.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  describeSchedule,
  type ScheduleAction,
  type ScheduleConfig,
  type ScheduleEvent,
  type ScheduleModel,
  type ScheduleState,
} from '../../engine/delivery/schedule-engine.ts';

/** A scene, a tile for each schedule below it, and a switch for the mode. */
interface Props {
  model: Pick<ScheduleModel<ScheduleConfig<string>>, 'modes' | 'schedules' | 'describeStep'>;
  verdicts: readonly (keyof typeof FACES)[];
  /** Area of all tiles, and their number in a row. */
  grid: Area;
  columnCount: number;
  /** Area of the scene that takes each step. */
  stepAreas: Readonly<Record<string, Area>>;
  switchLabel: string;
  /** Meaning of one tile, with which the legend begins. */
  tileMeaning: string;
  children: Snippet;
  /** Legend entries for the scene. */
  marks?: Snippet;
}
const stage =
  getStage<PlayableEngine<Config, ScheduleState<Config>, ScheduleAction, ScheduleEvent>>();
const { frame, controller } = $derived(stage);
const {
  model,
  verdicts,
  grid,
  columnCount,
  stepAreas,
  switchLabel,
  tileMeaning,
  children,
  marks,
}: Props = $props();
const board = $derived(frame.state);

const FACES = {
  ok: { symbol: '✓', word: 'correct', tone: 'good', isFilled: true },
  order: { symbol: '⇄', word: 'reordered', tone: 'good', isFilled: false },
  twice: { symbol: '2×', word: 'duplicate', tone: 'bad', isFilled: false },
  lost: { symbol: '✕', word: 'lost', tone: 'bad', isFilled: true },
} as const;

const tiles = $derived(
  model.schedules.map((plan, i) => {
    const [width, height] = [grid[2] / columnCount, (grid[3] * columnCount) / verdicts.length];
    const [x, y] = [
      grid[0] + (i % columnCount) * width,
      grid[1] + Math.floor(i / columnCount) * height,
    ];
    return {
      plan,
      area: [x + 0.005, y, width - 0.01, height - 5] as const,
      ...FACES[verdicts[i]!],
    };
  }),
);
const usedFaces = $derived(
  Object.values(FACES).filter(({ word }) => tiles.some((tile) => tile.word === word)),
);
const options = $derived(
  Object.entries(model.modes).map(([mode, [text]]) => [mode, text] as const),
);

const place = ([x, y, width, height]: Area): string =>
  `left:${toPercent(x)};top:${y}px;width:${toPercent(width)};height:${height}px`;
const act = (action: ScheduleAction) => controller?.act(action);

function watch(plan: string) {
  act({ type: 'watch', plan });
  controller?.playToEnd('story');
}
</script>

<Stage height={grid[1] + grid[3]} panel={controller && panel} panelPlace="below" isPanelBrief>
  {#snippet picture()}
    {@render children()}
    {#each tiles as { plan, area: [x, y, width, height], symbol, tone, isFilled }, i (i)}
      <svg x={toPercent(x)} {y} width={toPercent(width)} overflow="visible">
        <Tile width="100%" {height} tone="flat" />
        {#if !board.showsOutcomes}
          <text class="small" x="50%" y={height / 2 - 2} dy="0.35em" text-anchor="middle">?</text>
        {:else}
          {#key symbol}
            <g data-shared-id="tile {i} {symbol}">
              <Tile width="100%" {height} {tone} {isFilled} />
              <text
                class={['symbol', tone, { filled: isFilled }]}
                x="50%"
                y={height / 2 - 2}
                dy="0.35em"
              >
                {symbol}
              </text>
            </g>
          {/key}
          {#if plan === board.plan}<rect
              class="current"
              y="-1"
              width="100%"
              height={height + 1}
              rx="5"
            />{/if}
        {/if}
      </svg>
    {/each}
  {/snippet}
  {#snippet overlay()}
    {#if controller}
      <div>
        {#each Object.entries(stepAreas) as [step, area] (step)}
          <button
            type="button"
            data-name="step-{step}"
            aria-label={model.describeStep(board.steps, step)}
            style={place(area)}
            onclick={() => act({ type: 'step', step })}
          ></button>
        {/each}
        {#each board.showsOutcomes ? tiles : [] as { plan, area, word }, i (i)}
          <button
            type="button"
            data-name="tile-{i}"
            aria-label="Run: {describeSchedule(model, plan)}: {word}"
            title={describeSchedule(model, plan)}
            style={place(area)}
            onclick={() => watch(plan)}
          ></button>
        {/each}
      </div>
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend>
      <li>{tileMeaning}:</li>
      {#each usedFaces as { symbol, word } (word)}<li><b>{symbol}</b>{word}</li>{/each}
      {@render marks?.()}
    </Legend>
  {/snippet}
</Stage>

{#snippet panel()}
  <div class="controls by-hand">
    <Switch
      isStretched
      label={switchLabel}
      {options}
      value={board.mode}
      onchange={(mode) => act({ type: 'mode', mode })}
    />
    <p>
      Select a tile to run it.
      <Button disabled={!board.steps} onclick={() => act({ type: 'watch', plan: '' })}>
        Start again
      </Button>
    </p>
  </div>
{/snippet}

<style>
.symbol {
  font-weight: 800;
  text-anchor: middle;
}
.good.filled {
  fill: var(--on-fresh);
}
.bad.filled {
  fill: var(--on-danger);
}
.current {
  fill: none;
  stroke: var(--ink);
  stroke-width: 3.5;
}
/* Text in a scene that can be pressed. */
:global(.picture text.command) {
  fill: var(--accent);
  font-size: 14px;
  font-weight: 700;
  text-decoration: underline;
}
.controls {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: 6px 16px;
}
@container (width >= 850px) {
  .controls > :global(.switch) {
    flex-basis: 520px;
  }
}
@container (width < 640px) {
  .controls > :global(*) {
    flex: 100%;
  }
  .controls :global(.switch) {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 4px;
  }
}
p {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 10px;
  margin: 0;
  color: var(--soft);
}
/* Above the text of a phone there is room for the switch alone. */
@media (width < 600px) {
  :global(.teaching) p {
    display: none;
  }
}
</style>
