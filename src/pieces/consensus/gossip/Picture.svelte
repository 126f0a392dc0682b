<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Switch from '#drawing/Switch.svelte';
import type { StageProps } from '#player/stage.ts';
import Moves from '../../kit/Moves.svelte';
import { type gossipEngine, isPushing, LOSS_PERCENTS } from './piece.ts';
import Runs from './Runs.svelte';

/** The machines with the last round's calls above a bar for each round, or the compared runs. */
const { frame, scenario, controller }: StageProps<typeof gossipEngine> = $props();
const { config, redundantPushes, calls, history, residue } = $derived(frame.state);
const action = $derived(frame.action);
const comparedRound = $derived(action && 'round' in action ? action.round : undefined);
/** The comparison of runs has neither settings nor moves. */
const isSingleRun = $derived(scenario.configSchema !== undefined);

const COLUMNS = 10;
const BARS = { base: 248, height: 50, minCount: 12 };
const getX = (machine: number) => toPercent(((machine % COLUMNS) + 0.5) / COLUMNS);
const getY = (machine: number) => 26 + 46 * Math.floor(machine / COLUMNS);
/** Width of a bar and its gap, as a fraction of the picture. */
const pitch = $derived(0.5 / Math.max(BARS.minCount, history.length));
const actions = [
  [{ type: 'push' }, 'Tell'],
  [{ type: 'pull' }, 'Ask'],
  [{ type: 'both' }, 'Both'],
] as const;
</script>

{#snippet bubble()}
  <path
    class="bubble"
    d="M5-22h7a3 3 0 0 1 3 3v5a3 3 0 0 1-3 3h-3l-5 4v-4a3 3 0 0 1-2-3v-5a3 3 0 0 1 3-3z"
  />
{/snippet}

<Stage height={254} isPanelBrief>
  {#snippet picture()}
    {#if comparedRound}
      <Runs {config} round={comparedRound} />
    {:else}
      {#each calls as { from, to, outcome } (from)}
        <line class={outcome} x1={getX(from)} y1={getY(from)} x2={getX(to)} y2={getY(to)} />
      {/each}
      {#each redundantPushes as redundant, machine (machine)}
        <SharedElement name="machine {machine}" x={getX(machine)} y={getY(machine)}>
          {#if residue.includes(machine)}<rect
              class="residue"
              x="-15"
              y="-14"
              width="30"
              height="31"
              rx="5"
            />{/if}
          <g class:asleep={redundant === null}>
            <Machine width={22} isHeadOnly isSilent={redundant === null} />
          </g>
          {#if action?.type !== 'pull' && isPushing(config, redundant)}{@render bubble()}{/if}
        </SharedElement>
      {/each}
      <text class="strong" y="216">
        Round {history.length - 1}: {history.at(-1)} know{history.at(-1) === 1 ? 's' : ''}
      </text>
      {#if residue.length > 0}
        <text class="strong missed" y="242">Telling missed {residue.length}</text>
      {/if}
      <rect class="well" x="50%" y={BARS.base - BARS.height} width="50%" height={BARS.height} />
      {#each history as informed, round (round)}
        {@const height = (BARS.height * informed) / config.machines}
        <rect
          class="bar"
          data-shared-id="round {round}"
          x={toPercent(0.5 + round * pitch)}
          y={BARS.base - height}
          width={toPercent(0.8 * pitch)}
          {height}
        />
      {/each}
    {/if}
  {/snippet}
  {#snippet panel()}
    <Moves {frame} {scenario} controller={isSingleRun ? controller : undefined} {actions} />
    <div style:visibility={isSingleRun ? undefined : 'hidden'}>
      <Switch
        label="Calls lost"
        options={LOSS_PERCENTS.map((each) => [each, `${each} %`] as const)}
        value={config.lossPercent}
        onchange={(lossPercent) => controller?.configure?.({ ...config, lossPercent })}
      />
    </div>
  {/snippet}
  {#snippet legend()}
    {#if comparedRound}
      <Legend
        colours={[
          ['accent', `one run: how many of ${config.machines} know`],
          ['fresh', 'all know'],
          ['active', 'average'],
        ]}
      />
    {:else}
      <Legend colours={[['accent', 'how many know, by round']]}>
        <LegendItem meaning="call with news"><line class="news" x1="-9" x2="9" /></LegendItem>
        <LegendItem meaning="other call"><line x1="-9" x2="9" /></LegendItem>
        <LegendItem meaning="lost call"><line class="lost" x1="-9" x2="9" /></LegendItem>
        <LegendItem meaning="still telling">
          <g transform="translate(-8 15)">{@render bubble()}</g>
        </LegendItem>
      </Legend>
    {/if}
  {/snippet}
</Stage>

<style>
div {
  margin-top: 8px;
}
line {
  stroke: var(--rule);
  stroke-width: 1.2;
}
.news {
  stroke: var(--active-line);
  stroke-width: 2.5;
}
.lost {
  stroke: var(--danger);
  stroke-dasharray: 2 5;
}
.asleep {
  --tile: var(--edge);
}
.bubble {
  fill: var(--active);
  stroke: var(--active-line);
}
.residue {
  fill: var(--board);
  stroke: var(--danger);
  stroke-width: 2;
}
.missed {
  fill: var(--danger-ink);
}
.bar {
  fill: var(--accent);
}
</style>
