<script lang="ts">
import { formatCount } from '#core/format.ts';
import DataArrow from '#drawing/DataArrow.svelte';
import Legend from '#drawing/Legend.svelte';
import LogStrip from '#drawing/LogStrip.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  hasRead,
  isCaughtUp,
  LOG_CAPACITY,
  listWrongRows,
  ROWS,
  type SnapshotState,
  type snapshotEngine,
} from './engine.ts';
import Table from './Table.svelte';

/** The three copies of the table, above the source's log. */
const stage = getStage<typeof snapshotEngine>();
const { frame, previous } = $derived(stage);
const { source, log, position, dropped, sink } = $derived(frame.state);
const wrong = $derived(listWrongRows(frame.state));

const ACTIONS = [
  ...ROWS.map((row) => [{ type: 'update', row }, `Update row\u00a0${row + 1}`] as const),
  ...ROWS.map((row) => [{ type: 'delete', row }, `Delete row\u00a0${row + 1}`] as const),
] as const;
const MENUS = {
  writesBefore: [
    'SELECT runs',
    [
      [0, 'before rows change'],
      [1, 'after 1 row changes'],
      [2, 'after 2 rows change'],
      [3, 'after 3 rows change'],
    ],
  ],
} as const;

const getChunkRows = ({ chunk, dropped }: SnapshotState) =>
  ROWS.map((row) => (dropped.includes(row) ? null : (chunk?.[row] ?? null)));

function getTone(index: number) {
  if (index >= previous.state.log.length) return 'active';
  if (index >= position) return 'plain';
  return index >= previous.state.position ? 'active' : 'done';
}

const cells = $derived(
  log.map((entry, i) =>
    typeof entry === 'string'
      ? ({ tone: getTone(i), heading: entry, text: 'mark' } as const)
      : ({
          tone: getTone(i),
          heading: `row ${entry.row + 1}`,
          text: entry.version ? `v${entry.version}` : 'delete',
        } as const),
  ),
);
const chunkRows = $derived(getChunkRows(frame.state));
const stale = $derived(ROWS.filter((row) => chunkRows[row] && chunkRows[row] !== source[row]));
const entryRead = $derived(position > previous.state.position ? log[position - 1] : undefined);
const verdict = $derived.by(() => {
  if (!isCaughtUp(frame.state)) return { detail: 'the copy' };
  if (wrong.length === 0) return { detail: 'equals source', verdict: 'right' } as const;
  return { detail: `${formatCount(wrong.length, 'row')} wrong`, verdict: 'wrong' } as const;
});
</script>

<Stage height={308} panelWidth={350}>
  {#snippet picture()}
    <Table
      name="Source"
      detail="the live table"
      left={0.003}
      rows={source}
      previous={previous.state.source}
      describeAbsence={() => 'deleted'}
    />
    <DataArrow from={0.31} to={0.343} y={104} label="" />
    <Table
      name="Chunk"
      detail={hasRead(frame.state, 'high') ? 'sent to the sink' : 'in connector'}
      left={0.35}
      rows={chunkRows}
      wrong={stale}
      previous={getChunkRows(previous.state)}
      describeAbsence={(row) => (dropped.includes(row) ? 'dropped' : '')}
    />
    <DataArrow from={0.657} to={0.69} y={104} label="" />
    <Table
      name="Sink"
      {...verdict}
      written={entryRead === 'high' ? ROWS.filter((row) => chunkRows[row]) : []}
      left={0.697}
      rows={sink}
      previous={previous.state.sink}
      {wrong}
    />

    <rect class="well" y="196" width="100%" height="112" rx="5" />
    <text class="lane" x="7" y="213">Log of changes</text>
    <g class="log">
      <LogStrip
        title="Log of changes"
        name="entry"
        left={0.01}
        width={0.98}
        y={220}
        height={42}
        capacity={LOG_CAPACITY}
        {cells}
        pointers={[{ name: 'connector’s position', side: 'below', at: position }]}
        arrows={[
          {
            x: 0.06,
            from: 173,
            to: 194,
            text: 'logged',
            isActive: log.length > previous.state.log.length,
          },
          {
            x: 0.94,
            from: 195,
            to: 174,
            text: 'applied by connector',
            isActive: typeof entryRead === 'object',
          },
        ]}
        brackets={log.includes('high')
          ? [
              {
                side: 'below',
                distance: 16,
                from: log.indexOf('low'),
                to: log.indexOf('high') + 1,
                text: 'watermarks around SELECT',
              },
            ]
          : []}
      />
    </g>
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={4} />
    <ConfigMenus menus={MENUS} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['card', 'unread'],
        ['fresh', 'read'],
        ['active', 'this step'],
        ['danger', 'out of date'],
      ]}
    />
  {/snippet}
</Stage>

<style>
@container (max-width: 349px) {
  .log {
    letter-spacing: -0.6px;
  }
}
</style>
