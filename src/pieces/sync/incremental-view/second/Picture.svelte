<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { CITIES, findWrongCity, listDoneBlocks, MAX_BOOKINGS, type viewEngine } from './engine.ts';
import JoinGrid from './JoinGrid.svelte';
import { addMatches, joinBlocks, listNewRows, recompute } from './join.ts';

/** The join, above the maintained view and the result of running the whole query again. */
const stage = getStage<typeof viewEngine>();
const { frame, previous, frames } = $derived(stage);
const now = $derived(frame.state);
const correct = $derived(recompute(now));
const isWrong = $derived(findWrongCity(now) !== undefined);

/** Counts that the view and the full query would have if the open transaction committed now. */
const nextView = $derived(addMatches(now.view, joinBlocks(now, listDoneBlocks(now))));
const nextCorrect = $derived(
  recompute({
    bookings: { old: listNewRows(now.bookings), changes: [] },
    shows: { old: listNewRows(now.shows), changes: [] },
  }),
);
const formatChange = (before = 0, after = 0): string =>
  before === after ? `${before}` : `${before} → ${after}`;

/** Committed pairs of two changed rows, which only a correct rule counts exactly once. */
const changedPairs = $derived(
  frames
    .slice(1, frame.index + 1)
    .filter(({ action }) => action?.type === 'count')
    .flatMap(({ index }) => joinBlocks(frames[index - 1]!.state, [['changes', 'changes']])),
);

const soldOut = $derived(listNewRows(now.bookings).length >= MAX_BOOKINGS ? ' (sold out)' : '');
const actions = $derived([
  [{ type: 'book', show: 0 }, `Book Faust${soldOut}`],
  [{ type: 'book', show: 2 }, `Book Tosca${soldOut}`],
  [{ type: 'cancel' }, 'Cancel a booking'],
  [{ type: 'add' }, 'Add show Tosca'],
  [{ type: 'move' }, 'Move show Faust'],
] as const);

function getTone(city: string) {
  if (now.view[city] !== correct[city]) return 'lost';
  return now.view[city] === previous.state.view[city] ? 'data' : 'active';
}

const MENUS = {
  rule: [
    'Partial joins',
    [
      ['three', 'run three'],
      ['old', 'run two on old tables'],
      ['new', 'run two on updated tables'],
      ['mixed', 'mix old and updated'],
    ],
  ],
} as const;

describePicture(() => ({
  'Bookings by city': [
    ['City', 'View', 'Full query'],
    ...CITIES.map((city) => [
      city,
      formatChange(now.view[city], nextView[city]),
      formatChange(correct[city], nextCorrect[city]),
    ]),
  ],
}));
</script>

<Stage height={342} panelWidth={330} isPanelBrief>
  {#snippet picture()}
    <JoinGrid {now} {changedPairs} />
    <text class={['lane', { wrong: isWrong }]} y="290">
      {isWrong ? 'View: wrong count' : 'View: stored counts'}
    </text>
    <text class="lane" x={toPercent(0.53)} y="290">Full query, as a check</text>
    {#each CITIES as city, index (city)}
      {const box = $derived({ width: 0.228, y: 297, height: 44, heading: city })}
      <DataCell
        name="view {city}"
        left={0.002 + index * 0.24}
        {...box}
        tone={getTone(city)}
        text={formatChange(now.view[city], nextView[city])}
      />
      <DataCell
        name="query {city}"
        left={0.53 + index * 0.24}
        {...box}
        tone="plain"
        text={formatChange(correct[city], nextCorrect[city])}
      />
    {/each}
  {/snippet}
  {#snippet panel()}
    <Moves {actions} />
    <ConfigMenus menus={MENUS} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['fresh', 'match found'],
        ['danger', 'miscounted'],
      ]}
    >
      <li>+ inserted, − deleted</li>
      <li>→ after the commit</li>
    </Legend>
  {/snippet}
</Stage>
