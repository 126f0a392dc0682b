<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import TileButtons from '#drawing/TileButtons.svelte';
import TileGrid from '#drawing/TileGrid.svelte';
import type { TileChoices } from '#drawing/tile-grid.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import type { simulationEngine } from './engine.ts';
import Network from './Network.svelte';
import { hasEnded, MAX_STEPS, runSimulation, SEEDS } from './simulator.ts';
import { isBookedTwice, listEvents } from './system.ts';

/** The system under test, the simulator's choice of event, and the result of every seed. */
const stage = getStage<typeof simulationEngine>();
const { frame, controller } = $derived(stage);
const { config, system, draws } = $derived(frame.state);
const { seed, dedupes, disconnects } = $derived(config);
const events = $derived(hasEnded(frame.state) ? [] : listEvents(system, disconnects));

/** Letter of each event in the history, and its name. */
const NAMES = {
  push: ['S', 'send'],
  serve: ['H', 'handle'],
  deliver: ['D', 'deliver'],
  offline: ['X', 'disconnect'],
  online: ['R', 'reconnect'],
} as const;

function getHistoryTone(step: number) {
  if (step >= draws.length) return 'empty';
  if (step < draws.length - 1) return 'data';
  return isBookedTwice(system) ? 'lost' : 'active';
}

const failures = $derived(
  Array.from({ length: SEEDS }, (_, index) =>
    isBookedTwice(runSimulation({ seed: index + 1, dedupes, disconnects }).system),
  ),
);
const choices: TileChoices = $derived({
  y: 237,
  columns: 10,
  tiles: failures.map((fails, index) => ({
    text: `${index + 1}`,
    label: `Seed ${index + 1}: ${fails ? 'fails' : 'passes'}`,
    tone: fails ? 'bad' : 'neutral',
    isFilled: fails,
    isSelected: index + 1 === seed,
  })),
});
const result = $derived(
  isBookedTwice(system) ? 'failed' : hasEnded(frame.state) ? 'passed' : 'running',
);

const MENUS = {
  dedupes: [
    'The server',
    [
      [false, 'has the bug'],
      [true, 'is fixed'],
    ],
  ],
  disconnects: [
    'The network',
    [
      [true, 'sometimes disconnects'],
      [false, 'never disconnects'],
    ],
  ],
} as const;

describePicture(() => ({
  'Events that can be picked next': events.map((event) => NAMES[event][1]),
  [`Events picked with seed ${seed}`]: draws.map((draw) => NAMES[draw.events[draw.index]!][1]),
}));
</script>

<Stage height={324} panelWidth={330} isPanelBrief>
  {#snippet picture()}
    <g class="simulation">
      <Network {system} />
      <text class="small" y="122">Events that the simulator can pick next</text>
      {#each ['push', 'serve', 'deliver', system.isOnline ? 'offline' : 'online'] as const as event, column (column)}
        {const [letter, name] = $derived(NAMES[event])}
        <DataCell
          name="event {column}"
          left={[0.002, 0.222, 0.462, 0.702][column]!}
          width={[0.21, 0.23, 0.23, 0.296][column]!}
          y={129}
          tone={events.includes(event) ? 'plain' : 'empty'}
          text="{letter}: {name}"
        />
      {/each}
      <text class="small" y="178">Events picked with seed {seed}</text>
      {#if result !== 'running'}
        <text class="lane {result}" x="100%" y="178" text-anchor="end">Test {result}</text>
      {/if}
      {#each { length: MAX_STEPS }, step (step)}
        {const draw = $derived(draws[step])}
        <DataCell
          name="draw {step}"
          left={0.002 + step / MAX_STEPS}
          width={0.9 / MAX_STEPS}
          y={185}
          height={26}
          tone={getHistoryTone(step)}
          text={draw ? NAMES[draw.events[draw.index]!][0] : ''}
        />
      {/each}
    </g>
    <text class="small" y="230">Seeds 1 to {SEEDS}: press one to run its test</text>
    <TileGrid {choices} />
  {/snippet}
  {#snippet overlay()}
    <TileButtons
      {choices}
      onselect={(index) =>
        controller?.configure?.(
          { ...config, seed: index + 1 },
          { pace: 'through', startsNewRun: true },
        )}
    />
  {/snippet}
  {#snippet panel()}
    <ConfigMenus menus={MENUS} />
    <div class="counts">
      <StateTable
        rows={[
          ['This test run', result],
          ['Seeds that fail', `${failures.filter(Boolean).length} of ${SEEDS}`],
        ]}
      />
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['danger', 'test fails: booked twice'],
        ['accent', 'seed shown'],
      ]}
    >
      <li>dashed event: not possible now</li>
    </Legend>
  {/snippet}
</Stage>

<style>
text.passed {
  fill: var(--fresh-ink);
}
text.failed {
  fill: var(--danger-ink);
}
@media (width < 900px) {
  .counts {
    display: none;
  }
}
@container (max-width: 559px) {
  .simulation {
    --stage-label: 13px;
  }
}
</style>
