<script lang="ts">
import { formatInteger } from '#core/format.ts';
import Cells from '#drawing/Cells.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import Outcome from '../../../kit/Outcome.svelte';
import { type LoopState, listIterations, type loopEngine } from './engine.ts';
import Memory from './Memory.svelte';
import {
  countMispredictions,
  countMisses,
  FIELD_BYTES,
  LINE_BYTES,
  listValues,
  nameOutcome,
  ORDERS,
  predictsTaken,
  RECORDS,
} from './model.ts';

/** The result of each prediction, the predictor's counter, and the records in memory. */
const stage = getStage<typeof loopEngine>();
const { frame, previous } = $derived(stage);
const iterations = $derived(listIterations(frame.state));
const latest = $derived(iterations.at(-1));

const ACTIONS = [
  [{ type: 'run', count: 1 }, 'Read 1 record'],
  [{ type: 'run', count: 8 }, 'Read 8 records'],
] as const;
const MENUS = {
  order: ['Values', ORDERS.map((order) => [order, order] as const)],
  stride: [
    'Layout',
    [
      [32, 'array of structs'],
      [FIELD_BYTES, 'struct of arrays'],
    ],
  ],
} as const;

const cells = $derived(
  listValues(frame.state.config.order).map((text, i) => {
    const iteration = iterations[i];
    if (!iteration) return { text, tone: 'plain' } as const;
    const { isTaken, isMispredicted } = iteration;
    const note = `${nameOutcome(isTaken)}${isMispredicted ? '✕' : ''}`;
    return { text, note, tone: isMispredicted ? 'lost' : 'done' } as const;
  }),
);
const wrap = (columns: number) =>
  Array.from({ length: RECORDS / columns }, (_, row) =>
    cells.slice(row * columns, (row + 1) * columns),
  );

const counters = $derived(
  [0, 1, 2, 3].map(
    (value) =>
      ({
        text: value,
        note: `guess “${nameOutcome(predictsTaken(value))}”`,
        tone: value === (latest?.counter ?? 0) ? 'active' : 'plain',
      }) as const,
  ),
);

const outcome = $derived.by(() => {
  if (!latest) return { text: 'At 0, the first guess is “add”.' };
  const counter = iterations.at(-2)?.counter ?? 0;
  const guess = nameOutcome(predictsTaken(counter));
  const { x, isTaken, isMispredicted } = latest;
  return {
    tone: isMispredicted ? 'bad' : 'good',
    text: `Guessed “${guess}”, ${isMispredicted ? 'but' : 'and'} ${x} ${isTaken ? '< 128 is skipped' : '>= 128 is added'}.`,
    detail: isMispredicted ? 'The CPU discards its work.' : undefined,
  } as const;
});

function listRows(state: LoopState) {
  const done = listIterations(state);
  const misses = countMisses(done);
  return [
    ['Records read', `${done.length}`],
    ['Wrong guesses', `${countMispredictions(done)}`],
    ['Cache misses', `${misses}`],
    ['Bytes used', `${done.length * FIELD_BYTES} of ${formatInteger(misses * LINE_BYTES)} loaded`],
  ] as const;
}

describePicture(() => ({
  'Predictor’s counter': `${latest?.counter ?? 0}, so the guess is “${nameOutcome(predictsTaken(latest?.counter ?? 0))}”`,
  'Branches so far': iterations.map(
    ({ x, isTaken, isMispredicted }) =>
      `x = ${x}: ${nameOutcome(isTaken)}${isMispredicted ? ', wrong guess' : ''}`,
  ),
}));
</script>

<Stage height={350} narrowHeight={430} panelWidth={280}>
  {#snippet picture()}
    <text class="lane mono" y="14">if (x >= 128) sum += x;</text>
    <text class="small" y="33">The outcome is “skip” if x is below 128.</text>
    <TwoLayouts>
      {#snippet children(layout)}
        {const isWide = $derived(layout === 'wide')}
        <Cells
          title={null}
          name="{layout} record"
          rows={wrap(isWide ? 16 : 8)}
          y={42}
          rowHeight={40}
          gap={0.005}
        />
      {/snippet}
    </TwoLayouts>
    <g class="below-records">
      <text class="lane" y="138">Predictor’s counter</text>
      <text class="small" x="100%" y="138" text-anchor="end">skip: +1, add: −1</text>
      <Cells title={null} name="counter" rows={[counters]} y={145} rowHeight={40} />
      <Outcome y={199} {...outcome} />
      <text class="lane" y="226">Records in memory</text>
      <text class="small" x="100%" y="226" text-anchor="end">16 lines of 64 bytes</text>
      <g transform="translate(0 231)"><Memory state={frame.state} /></g>
    </g>
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={2} />
    <ConfigMenus menus={MENUS} />
    <StateTable rows={listRows(frame.state)} previous={listRows(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['fresh', 'right guess'],
        ['danger', '✕ wrong guess'],
        ['pink', 'unread x'],
        ['ink', 'read x'],
        ['active', 'this step'],
        ['calm', 'cached'],
        ['well', 'not cached'],
      ]}
    />
  {/snippet}
</Stage>

<style>
@container (max-width: 559px) {
  .below-records {
    transform: translateY(80px);
  }
}
</style>
