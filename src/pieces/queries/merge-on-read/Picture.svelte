<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { formatCount, type lakeEngine } from './engine.ts';
import Files from './Files.svelte';
import { layOutReplaced, layOutTable } from './layout.ts';
import { BATCH_SIZES, countFiles, type Table } from './model.ts';

/** The copy-on-write table above the merge-on-read table. */
const stage = getStage<typeof lakeEngine>();
const { frame, previous } = $derived(stage);
const { copied, merged } = $derived(frame.state);

const ACTIONS = [
  [{ type: 'copy' }, 'Update upper table'],
  [{ type: 'append' }, 'Update lower table'],
  [{ type: 'compact' }, 'Compact lower table'],
] as const;
const MENUS = {
  batchSize: ['Update', BATCH_SIZES.map((n) => [n, `${formatCount(n, 'row')} at a time`] as const)],
} as const;

function layOut(name: 'copied' | 'merged') {
  const table = frame.state[name];
  if (frame.action?.type === 'scan') return layOutTable(table, 'read');
  return layOutTable(table, table === previous.state[name] ? null : 'write');
}
const summarize = (table: Table) =>
  `${formatCount(table.rowsWritten, 'row')} written, ${countFiles(table)} files`;
const compare = (measure: (table: Table) => number) => [
  { name: 'Copy-on-write', value: measure(copied) },
  { name: 'Merge-on-read', value: measure(merged) },
];
</script>

<Stage height={336} panelWidth={310}>
  {#snippet picture()}
    <Files
      name="Copy-on-write"
      summary={summarize(copied)}
      y={0}
      files={[...layOut('copied'), ...layOutReplaced(copied)]}
    />
    {#if copied.commits === 0}
      <text class="small" x="55%" y="78">A to H: data files</text>
      <text class="small" x="55%" y="96">0 to 7: positions</text>
      <text class="small" x="55%" y="114">in a cell: a row’s ID</text>
    {:else}
      <svg x="55%" y="99" overflow="visible">
        <text class="small" text-anchor="middle" transform="rotate(-90) translate(0 4)">
          old files, replaced
        </text>
      </svg>
    {/if}
    <Files
      name="Merge-on-read"
      summary={summarize(merged)}
      y={172}
      files={layOut('merged')}
      hasDeleteFiles
    />
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} />
    <ConfigMenus menus={MENUS} />
    <CompareBars
      title="Rows written so far"
      bars={compare(({ rowsWritten }) => rowsWritten)}
      format={String}
      max={96}
      isCompact
    />
    <CompareBars
      title="Files that a full scan opens"
      bars={compare(countFiles)}
      format={String}
      max={16}
      isCompact
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'unchanged'],
        ['fresh', 'updated'],
        ['active', 'copied'],
        ['danger', 'deleted'],
      ]}
    >
      <LegendItem meaning="this step"><rect x="-6" y="-6" width="12" height="12" /></LegendItem>
      <LegendItem meaning="file C, position 7" width={20}>
        <text class="example" y="5" text-anchor="middle">C7</text>
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.example {
  fill: var(--ink);
}
rect {
  fill: none;
  stroke: var(--ink);
  stroke-width: 2.5;
}
</style>
