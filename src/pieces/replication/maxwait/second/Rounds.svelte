<script lang="ts">
import Axis from '#drawing/Axis.svelte';
import { createXScale } from '#drawing/scale.ts';
import {
  DEADLINE_MS,
  DELAYS_MS,
  EXTRA_DELAY_MS,
  isTardy,
  missesDeadline,
  type Round,
  type WaitConfig,
} from './engine.ts';

/** A row for each timestamp: the controller's wait, the radar message's arrival, and the result. */
interface Props {
  rounds: readonly Round[];
  maxwait: WaitConfig['maxwait'];
  /** Delay of the next radar message, if the reader has increased it. */
  nextDelay: number | null;
}
const { rounds, maxwait, nextDelay }: Props = $props();

const TOP = 74;
const ROW_HEIGHT = 19;
const BASE = TOP + ROW_HEIGHT * DELAYS_MS.length;
/** The axis omits the times from 80 to 280 ms, in which no message can arrive. */
const x = createXScale(0, 1).domain([0, 80, 280, 330]).range([0, 0.76, 0.82, 0.97]);
const getY = (row: number): number => TOP + (row + 0.5) * ROW_HEIGHT - 1;

const hasBothInputs = (round: Round): boolean => round.delay !== null && !isTardy(round);
const describe = (round: Round): string =>
  missesDeadline(round) ? 'missed deadline' : hasBothInputs(round) ? 'both inputs' : 'camera only';
</script>

<text class="small is-wide-only" x="2" y={TOP - 8}>No.</text>
<text class="small" x="28%" y={TOP - 8} text-anchor="end">Radar delay</text>
<text class="small" x="100%" dx="-4" y={TOP - 8} text-anchor="end">Result</text>
{#each DELAYS_MS, i (i)}
  {const round = $derived(rounds[i])}
  <g transform="translate(0 {TOP + i * ROW_HEIGHT})">
    <rect
      class={i === rounds.length - 1 ? 'current' : round ? 'past' : 'well'}
      width="100%"
      height={ROW_HEIGHT - 2}
      rx="3"
    />
    <text class="cell" x="4" y="13">{i + 1}</text>
    {#if round}
      <text class="cell" x="28%" y="13" text-anchor="end">
        {round.delay === null ? '?' : `${round.delay} ms`}
      </text>
      <text
        class={['cell', { wrong: missesDeadline(round) || !hasBothInputs(round) }]}
        x="100%"
        dx="-4"
        y="13"
        text-anchor="end"
      >
        {describe(round)}
      </text>
    {:else if nextDelay !== null && i === rounds.length}
      <text class="cell added" x="28%" y="13" text-anchor="end">{nextDelay} ms</text>
      <text class="cell added" x="100%" dx="-4" y="13" text-anchor="end">
        {EXTRA_DELAY_MS} ms added
      </text>
    {/if}
  </g>
{/each}
<svg x="31%" width="39%" overflow="visible">
  <line class="deadline" x1={x(DEADLINE_MS)} x2={x(DEADLINE_MS)} y1={TOP - 4} y2={BASE} />
  <text
    class="small of-deadline"
    x={x(DEADLINE_MS)}
    dx={maxwait === DEADLINE_MS ? -62 : -1}
    y={TOP - 8}
  >
    {maxwait === DEADLINE_MS ? 'maxwait = ' : ''}deadline
  </text>
  {#if maxwait !== 'forever'}
    <line class="maxwait" x1={x(maxwait)} x2={x(maxwait)} y1={TOP - 4} y2={BASE} />
    {#if maxwait !== DEADLINE_MS}
      <text class="small of-maxwait" x={x(maxwait)} dx={-maxwait} y={TOP - 8}>maxwait</text>
    {/if}
  {/if}
  {#each rounds as round, i (i)}
    {const y = $derived(getY(i))}
    <rect class="wait" y={y - 5} width={x(round.waited)} height="10" />
    {#if round.delay !== null}
      {#if isTardy(round)}
        <line class="overdue" x1={x(round.waited)} x2={x(round.delay)} y1={y} y2={y} />
      {/if}
      <circle class={{ tardy: isTardy(round) }} cx={x(round.delay)} cy={y} r="4.5" />
    {/if}
  {/each}
  {#if nextDelay !== null}
    {const y = $derived(getY(rounds.length))}
    <line class="maxwait" x1={x(nextDelay - EXTRA_DELAY_MS)} x2={x(nextDelay)} y1={y} y2={y} />
    <circle class="added" cx={x(nextDelay)} cy={y} r="4.5" />
  {/if}
  <svg x="79%" overflow="visible">
    <rect class="gap" x="-3" y={TOP} width="6" height={BASE - TOP} />
    <path class="break" d="M-6 {BASE + 7}l6-12M0 {BASE + 7}l6-12" />
  </svg>
  <Axis scale={x} y={BASE} ticks={[0, 20, 40, 60, 300]} format={String} />
  <text class="small" x="50%" y={BASE + 38} text-anchor="middle">
    Time since the timestamp (ms)
  </text>
</svg>

<style>
.past {
  fill: var(--card);
}
.current {
  fill: var(--active-wash);
}
.cell {
  font-size: 13px;
}
.wait {
  fill: var(--calm);
}
.maxwait {
  stroke: var(--accent);
  stroke-width: 2;
}
.deadline,
.overdue {
  stroke: var(--danger);
  stroke-width: 2;
  stroke-dasharray: 4 3;
}
circle {
  fill: var(--ink);
}
.cell.added,
circle.added {
  fill: var(--accent);
  font-weight: 700;
}
text.small.of-deadline {
  fill: var(--danger-ink);
}
text.small.of-maxwait {
  fill: var(--accent);
}
.gap {
  fill: var(--board);
}
.break {
  stroke: var(--ink);
  stroke-width: 1.5;
}
.tardy {
  fill: var(--card);
  stroke: var(--danger);
  stroke-width: 3;
}
@container (max-width: 349px) {
  .cell {
    font-size: 12px;
  }
}
</style>
