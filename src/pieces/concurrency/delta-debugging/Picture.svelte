<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import Characters from './Characters.svelte';
import {
  describeCandidate,
  getInput,
  getSmallest,
  isDone,
  listTests,
  type ReducerState,
  type reducerEngine,
} from './engine.ts';

/** The input with the latest test, and below it one row for each test so far. */
const stage = getStage<typeof reducerEngine>();
const { frame, previous } = $derived(stage);
const { state } = $derived(frame);
const input = $derived(getInput(state));
const tests = $derived(listTests(state));
const test = $derived(tests.at(-1));

const MENUS = {
  input: [
    'Input',
    [
      ['html', 'a line of HTML'],
      ['digits', 'eight digits'],
      ['two-causes', 'digits, two causes'],
    ],
  ],
} as const;
const ACTIONS = [
  [{ type: 'test' }, 'Run one test'],
  [{ type: 'shrink' }, 'Run to next crash'],
] as const;
const [HISTORY_Y, HISTORY_HEIGHT] = [114, 216];
const PHONE_COLUMNS = 20;
const NUMBER_PX = 17;
/** Rules of ddmin, which the history shows until its rows need the space. */
const RULES = [
  ['1. Test each part alone.', 'If it crashes, keep only that part.'],
  ['2. Omit one part at a time.', 'If the rest crashes, remove that part.'],
  ['3. If no test crashes, split again.', 'Stop at single characters.'],
];

/** Rows get thinner as the history grows, and show their characters while those fit. */
const pitch = $derived(HISTORY_HEIGHT / Math.max(8, tests.length));
/** Rows with a number: all while they fit, and then the latest one and the crashes. */
const numberedRows = $derived.by(() => {
  const rows: number[] = [];
  for (let row = tests.length - 1; row >= 0; row--) {
    const isWanted = pitch >= NUMBER_PX || tests[row]!.crashes;
    if (rows.length === 0 || (isWanted && (rows.at(-1)! - row) * pitch >= NUMBER_PX))
      rows.push(row);
  }
  return rows;
});
const characters = $derived({
  text: input.text,
  parts: (test ?? input.tests[0]!).parts,
  test,
  y: 24,
  height: 64,
});

/** Groups ascending positions into runs of neighbours. */
function listRuns(items: readonly number[]) {
  const ends = items.filter((item) => !items.includes(item + 1));
  return items
    .filter((item) => !items.includes(item - 1))
    .map((from, i) => ({ from, to: ends[i]! + 1 }));
}
const listRows = (at: ReducerState) =>
  [
    ['Tests run', `${at.count}`],
    ['Tests that crashed', `${listTests(at).filter(({ crashes }) => crashes).length}`],
    ['Characters left', `${getSmallest(at).length} of ${input.text.length}`],
  ] as const;

describePicture(() => ({
  Input: input.text,
  'Smallest input that crashes': getSmallest(state),
  'Latest tests': [
    ['Test', 'Characters kept', 'Result'],
    ...tests
      .map(({ candidate, crashes }, i) => [
        i + 1,
        `“${candidate.map((at) => input.text[at]).join('')}”`,
        crashes ? 'crash' : 'no crash',
      ])
      .slice(-8),
  ],
}));
</script>

<Stage height={352}>
  {#snippet picture()}
    <text class={{ wrong: test?.crashes }} y="15" font-weight="700">
      {test
        ? `Test ${tests.length} ${describeCandidate(test)}: ${test.crashes ? 'crash' : 'no crash'}`
        : 'The input, in two parts'}
    </text>
    <text class="small" y={HISTORY_Y - 7}>Each test’s number, and the characters it kept</text>
    {#each numberedRows as row (row)}
      <text
        class="small"
        data-shared-id="number {row}"
        x="6%"
        dx="-4"
        y={HISTORY_Y + (row + 0.41) * pitch + 4.5}
        text-anchor="end"
      >
        {row + 1}
      </text>
    {/each}
    <svg x="6%" width="94%" overflow="visible">
      <g class="is-wide-only"><Characters {...characters} columns={input.text.length} /></g>
      <g class="is-narrow-only">
        <Characters {...characters} columns={Math.min(PHONE_COLUMNS, input.text.length)} />
      </g>
      <rect class="well" y={HISTORY_Y} width="100%" height={HISTORY_HEIGHT} rx="2" />
      {#each tests as { candidate, crashes }, row (row)}
        {const y = $derived(HISTORY_Y + row * pitch)}
        <g class={['row', { crashes }]} data-shared-id="test {row}">
          {#each listRuns(candidate) as { from, to } (from)}
            <rect
              x={toPercent(from / input.text.length)}
              {y}
              width={toPercent((to - from) / input.text.length)}
              height={pitch * 0.82}
            />
          {/each}
          {#each pitch >= 18 ? candidate : [] as item (item)}
            <text
              class={['mono', { 'is-wide-only': input.text.length > PHONE_COLUMNS }]}
              x={toPercent((item + 0.5) / input.text.length)}
              y={y + pitch * 0.41 + 4.5}
            >
              {input.text[item]}
            </text>
          {/each}
        </g>
      {/each}
    </svg>
    {#each tests.length < 3 ? RULES : [] as [action, result], i (i)}
      {const y = $derived(HISTORY_Y + 84 + 48 * i)}
      <text x="53%" {y} text-anchor="middle" font-weight="700">{action}</text>
      <text class="small" x="53%" y={y + 18} text-anchor="middle">{result}</text>
    {/each}
    <text y="348" font-weight={isDone(state) ? 700 : 400}>
      {isDone(state)
        ? `1-minimal result: ${getSmallest(state)}`
        : `The input has ${getSmallest(state).length} characters left.`}
    </text>
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={2} />
    <ConfigMenus menus={MENUS} />
    <StateTable rows={listRows(state)} previous={listRows(previous.state)} />
    <p>
      <b>The bug:</b>
      {isDone(state)
        ? `the program crashes if its input ${input.rule}.`
        : 'hidden until the end, because the reducer does not know it.'}
    </p>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'no crash'],
        ['danger', 'crash'],
        ['card', 'left out of this test'],
      ]}
    >
      <LegendItem meaning="one part">
        <path d="M-9 0H9" stroke="var(--accent)" stroke-width="3" />
      </LegendItem>
      <LegendItem meaning="removed">
        <text y="5" text-anchor="middle" fill="var(--soft)" text-decoration="line-through">A</text>
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.row rect {
  fill: var(--calm);
  stroke: var(--calm-line);
  stroke-width: 0.4;
}
.row text {
  fill: var(--on-calm);
  font-size: var(--stage-small);
  text-anchor: middle;
}
.crashes rect {
  fill: var(--danger);
  stroke: none;
}
.crashes text {
  fill: var(--on-danger);
}
p {
  min-height: 2.7em;
}
@container (min-width: 560px) {
  .is-narrow-only {
    display: none;
  }
}
</style>
