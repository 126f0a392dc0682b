<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import Moves from '../../kit/Moves.svelte';
import { getName, isDown, type raceEngine } from './piece.ts';

/** The workers above a shelf of plans, at one of which the DNS name points. */
const { frame, scenario, controller }: StageProps<typeof raceEngine> = $props();
const race = $derived(frame.state);
const { config, workers, active, latest, deleted } = $derived(race);
const getPlanX = (plan: number) => toPercent(0.5 + (plan - (config.maxPlans + 1) / 2) * 0.17);
const actions = $derived([
  [{ type: 'plan' }, 'Make a plan'] as const,
  ...workers.map(
    (held, worker) =>
      [{ type: held ? (held.hasApplied ? 'clean' : 'apply') : 'take', worker }] as const,
  ),
]);
</script>

<Stage height={226} isPanelBrief>
  {#snippet picture()}
    {#each workers as held, worker (worker)}
      <svg x={toPercent((worker + 0.5) / workers.length)} y="42" overflow="visible">
        <Machine width={44} gaze={[0, 1]}>
          <text class="strong" y="6">{held?.plan ?? ''}</text>
        </Machine>
        <text class="strong" x="-36" y="-22">{getName(worker)}</text>
        <text class="label soft" y="62">
          {held ? (held.hasApplied ? 'will clean up' : '“newer?” yes') : 'idle'}
        </text>
      </svg>
    {/each}
    <text data-destructive class="mono host" class:down={isDown(race)} x="50%" y="134">
      dynamodb.us-east-1{isDown(race) ? ': nothing' : ''}
    </text>
    {#if active > 0}
      <line class="pointer" x1={getPlanX(1)} x2={getPlanX(config.maxPlans)} y1="144" y2="144" />
      <SharedElement name="pointer" x={getPlanX(active)} y={144}>
        <path class="pointer" d="M0 0V22m-6-7l6 7 6-7" />
      </SharedElement>
    {/if}
    {#each { length: config.maxPlans }, i (i)}
      {@const plan = i + 1}
      <SharedElement name="plan {plan}" x={getPlanX(plan)} y={196}>
        <g
          class={deleted.includes(plan)
            ? 'deleted'
            : plan === active
              ? 'active'
              : plan <= latest
                ? 'made'
                : 'future'}
        >
          <rect x="-21" y="-24" width="42" height="48" rx="4" />
          {#if plan <= latest}<text class="strong" y="6">{plan}</text>{/if}
          {#if deleted.includes(plan)}<path d="M-21 24L21-24" />{/if}
        </g>
      </SharedElement>
    {/each}
  {/snippet}
  {#snippet panel()}<Moves
      {frame}
      {scenario}
      {controller}
      {actions}
      columns={actions.length}
    />{/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'plan in use'],
        ['calm', 'other plan'],
        ['well', 'not made yet'],
      ]}
    >
      <LegendItem meaning="deleted">
        <g class="deleted"><rect x="-7" y="-7" width="14" height="14" /></g>
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
text {
  text-anchor: middle;
}
.host {
  font-weight: 700;
}
.pointer {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2.5;
}
line.pointer {
  stroke-width: 1;
}
rect {
  fill: var(--face);
}
.future {
  --face: var(--well);
}
.made {
  --face: var(--calm);
  --digit: var(--on-calm);
}
.active {
  --face: var(--active);
  --digit: var(--on-active);
}
:is(.made, .active) text {
  fill: var(--digit);
}
.deleted :is(rect, path) {
  fill: none;
  stroke: var(--danger);
  stroke-width: 2;
  stroke-dasharray: 4 3;
}
.down,
.deleted text {
  fill: var(--danger-ink);
}
</style>
