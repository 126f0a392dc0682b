<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import Switch from '#drawing/controls/Switch.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  DEADLINE_MS,
  EXTRA_DELAY_MS,
  formatMaxwait,
  isTardy,
  MAXWAITS,
  missesDeadline,
  type WaitConfig,
  type WaitState,
  type waitEngine,
} from './engine.ts';
import Rounds from './Rounds.svelte';

/** The controller's inputs for its current timestamp, above all timestamps so far. */
const stage = getStage<typeof waitEngine>();
const { frame, previous, controller } = $derived(stage);
const { config, rounds, delays, isDelayed } = $derived(frame.state);

const OPTIONS = MAXWAITS.map((maxwait) => [maxwait, formatMaxwait(maxwait)] as const);
const ACTIONS = [[{ type: 'delay' }, `Delay next radar message by ${EXTRA_DELAY_MS} ms`]] as const;

const parties = $derived.by((): readonly (readonly [string, string, isWrong: boolean])[] => {
  const round = rounds.at(-1);
  const message = `message ${rounds.length}`;
  const isLate = !!round && (round.delay === null || isTardy(round));
  const radar = round?.delay === null ? 'in transit' : isLate ? 'tardy' : message;
  return [
    ['Camera', round ? message : 'no message', false],
    ['Radar', round ? radar : 'no message', isLate],
    ['Controller', round ? `waited ${round.waited} ms` : 'idle', !!round && missesDeadline(round)],
  ];
});

const listRows = (state: WaitState): readonly (readonly [string, string])[] => [
  ['Tardy messages', `${state.rounds.filter(isTardy).length}`],
  [`Missed deadlines (over ${DEADLINE_MS} ms)`, `${state.rounds.filter(missesDeadline).length}`],
  ['Longest wait', `${Math.max(0, ...state.rounds.map(({ waited }) => waited))} ms`],
];

const configure = (maxwait: WaitConfig['maxwait']) => controller?.configure?.({ maxwait });

describePicture(() => ({
  ...Object.fromEntries(parties.map(([name, status]) => [name, status])),
  'Timestamps so far': [
    ['Message', 'Radar’s delay', 'Controller waited'],
    ...rounds.map((round, i) => [
      i + 1,
      round.delay === null ? 'in transit' : `${round.delay} ms${isTardy(round) ? ', tardy' : ''}`,
      `${round.waited} ms${missesDeadline(round) ? ', missed the deadline' : ''}`,
    ]),
  ],
}));
</script>

<Stage height={306} panelWidth={350} isPanelBrief>
  {#snippet picture()}
    {#each parties as [name, status, isWrong], i (name)}
      <svg x={toPercent(i * 0.34)} width="32%" overflow="visible" class={{ wrong: isWrong }}>
        <rect class="card" width="100%" height="48" rx="5" />
        <text class="lane" x="50%" y="20">{name}</text>
        <text class="status" x="50%" y="39">{status}</text>
      </svg>
    {/each}
    <Rounds {rounds} maxwait={config.maxwait} nextDelay={isDelayed ? delays[0]! : null} />
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={1} />
    <div class="by-hand">
      <Switch label="Maxwait" options={OPTIONS} value={config.maxwait} onchange={configure} />
    </div>
    <StateTable rows={listRows(frame.state)} previous={listRows(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend colours={[['calm', 'controller waits']]}>
      <LegendItem meaning="radar message arrives"><circle r="5" fill="var(--ink)" /></LegendItem>
      <LegendItem meaning="tardy: arrives after the controller has acted">
        <circle r="4.5" fill="var(--card)" stroke="var(--danger)" stroke-width="3" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.card {
  fill: var(--card);
}
text {
  text-anchor: middle;
}
.status {
  font-size: 14px;
}
.wrong .card {
  stroke: var(--danger);
  stroke-width: 2;
}
.wrong .status {
  fill: var(--danger-ink);
}
div {
  margin-top: 3px;
}
</style>
