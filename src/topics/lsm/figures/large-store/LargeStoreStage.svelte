<script lang="ts">
import { formatCount, formatInteger } from '#core/format.ts';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import {
  formatMegabytes,
  getTime,
  type largeStoreEngine,
} from '../../engine/large-store/engine.ts';
import { getMeasuresAt } from '../../engine/large-store/history.ts';
import { drawBlocks, layOutOverlap } from '../ranges/shapes.ts';
import TableRanges from '../ranges/TableRanges.svelte';
import LookupSlider from './LookupSlider.svelte';
import {
  findDeepCompaction,
  LANES,
  LEVELED_HEIGHT_PX,
  layOutLeveled,
  layOutTiered,
  listCrossed,
  paintTables,
  TIERED_HEIGHT_PX,
} from './layout.ts';
import StoreMeasures from './StoreMeasures.svelte';

/** A leveled store above a tiered one, on one key axis. */
const stage = getStage<typeof largeStoreEngine>();
const { frame, controller } = $derived(stage);
const { config, leveled, tiered } = $derived(frame.state);
const time = interpolate(() => getTime(frame.state));
const at = $derived(time());

const HEADING_PX = 44;
const NOTE_PX = 20;
const TIERED_TOP_PX = HEADING_PX + LEVELED_HEIGHT_PX + NOTE_PX + 7;
const HEIGHT = TIERED_TOP_PX + HEADING_PX + TIERED_HEIGHT_PX + NOTE_PX;
/** Height from which a table has room for its size. */
const MIN_LABELLED_PX = 17;

/** Key of the lookup line, as a fraction of the key space. */
let lookup = $state(0.3);
const pile = $derived(layOutTiered(tiered, at));
const deepInputs = $derived(
  findDeepCompaction(leveled, at, at !== getTime(frame.state))?.inputs ?? [],
);
const overlap = $derived(layOutOverlap(deepInputs, LANES));
const stores = $derived(
  [
    {
      name: 'Leveled',
      top: 0,
      height: LEVELED_HEIGHT_PX,
      history: leveled,
      blocks: layOutLeveled(leveled, at),
      inputs: deepInputs,
    },
    {
      name: 'Size-tiered',
      top: TIERED_TOP_PX,
      height: TIERED_HEIGHT_PX,
      history: tiered,
      blocks: pile.tables,
      inputs: pile.merge?.inputs.map(({ table }) => table) ?? [],
    },
  ].map((store) => ({
    ...store,
    measures: getMeasuresAt(store.history, at),
    crossed: listCrossed(store.blocks, lookup),
  })),
);
const finals = $derived([leveled, tiered].map(({ measures }) => measures.at(-1)!));

/** Notes stand at the end of the axis that is further from the lookup line. */
const notePlace = $derived(lookup < 0.5 ? { x: '100%', 'text-anchor': 'end' } : { x: 0 });
/** The lookup's count follows the line as far as it stays clear of the notes and inside the picture. */
const countPlace = $derived(
  lookup < 0.5 ? Math.max(0.2, Math.min(0.3, lookup)) : Math.max(0.7, Math.min(0.8, lookup)),
);

describePicture(() => ({
  'Both stores': [
    [
      'Strategy',
      'SSTables',
      'Write amplification',
      'Mean read amplification',
      'Peak on disk',
      'SSTables in this lookup',
    ],
    ...stores.map(({ name, blocks, measures, crossed }) => [
      name,
      blocks.length,
      measures.writeAmplification.toFixed(1),
      measures.readAmplification.toFixed(1),
      formatMegabytes(measures.peakBytes),
      crossed.length,
    ]),
  ],
}));
</script>

{#snippet tieredMarks()}
  {#if pile.merge}
    {const { inputs, output, cursor } = $derived(pile.merge)}
    <g data-part="merge">
      <path
        class="read"
        d={drawBlocks(
          inputs.flatMap((block) =>
            block.from < cursor ? { ...block, to: Math.min(block.to, cursor) } : [],
          ),
        )}
      />
      <path class="reserved" d={drawBlocks([output])} />
      <path class="output" d={drawBlocks([{ ...output, to: cursor }])} />
      <path class="cursor" d="M{1000 * cursor} {inputs.at(-1)!.y}V{output.y + output.height}" />
    </g>
  {/if}
{/snippet}

<div class="stores">
  <Stage height={HEIGHT} hasLaneNames>
    {#snippet picture()}
      <line class="rule" x1="-28" x2="100%" y1={TIERED_TOP_PX - 4} y2={TIERED_TOP_PX - 4} />
      {#each stores as { name, top, height, blocks, inputs, measures, crossed }, i (name)}
        <svg y={top} overflow="visible">
          <StoreMeasures {name} tableCount={blocks.length} {measures} {finals} />
        </svg>
        <svg y={top + HEADING_PX} overflow="visible">
          <g data-part={name}>
            <TableRanges
              tables={paintTables(blocks, inputs, at)}
              overlap={i === 0 ? overlap : null}
            >
              {#if i === 1}{@render tieredMarks()}{/if}
            </TableRanges>
          </g>
          {#if i === 0}
            {#each LANES as lane, level (level)}
              <text class="name" x="-28" y={lane.y + lane.height / 2 + 4.5}>L{level}</text>
            {/each}
            <text class="small" data-part-of={name} y={height + 15} {...notePlace}>
              {overlap?.text}
            </text>
          {:else}
            <text class="small" x="-28" y={height - 2}>old</text>
            {#if pile.merge && pile.merge.output.height >= MIN_LABELLED_PX}
              {const { y, height } = $derived(pile.merge.output)}
              <svg x="100%" y={y + height / 2} overflow="visible">
                <text class="size" data-part-of={name} x="-8" y="4.5">
                  output, {formatMegabytes(pile.merge.writtenBytes)} so far
                </text>
              </svg>
            {/if}
            {#each blocks.filter((block) => block.height >= MIN_LABELLED_PX && block.to - block.from > 0.4) as { table, to, y, height } (table.newestSeq)}
              <svg x={toPercent(to)} y={y + height / 2} overflow="visible">
                <text class="size" data-part-of={name} x="-8" y="4.5">
                  {formatMegabytes(table.bytes)}
                </text>
              </svg>
            {/each}
            <text class="small" y={height + 15} {...notePlace}>
              key {lookup < 0.5 ? formatInteger(config.keys - 1) : 0}
            </text>
          {/if}
          <svg x={toPercent(lookup)} overflow="visible">
            <line class="lookup" y1="-3" y2={height + 3} />
            {#each crossed as block, i (i)}
              <circle
                class="lookup"
                cy={block.y + block.height / 2}
                r={block.height > 6 ? 3.5 : 2}
              />
            {/each}
          </svg>
          <text class="count" x={toPercent(countPlace)} y={height + 15}>
            this lookup: {formatCount(crossed.length, 'SSTable')}
          </text>
        </svg>
      {/each}
    {/snippet}
    {#snippet overlay()}
      {#if controller}<LookupSlider bind:lookup keyCount={config.keys} />{/if}
    {/snippet}
    {#snippet legend()}
      <Legend
        colours={[
          ['active', 'input'],
          ['fresh', 'just written'],
          ['calm', 'written long ago'],
        ]}
      >
        <LegendItem meaning={controller ? 'lookup (drag it)' : 'lookup'} width={8}>
          <line class="lookup" y1="-8" y2="8" /><circle class="lookup" r="3.5" />
        </LegendItem>
      </Legend>
    {/snippet}
  </Stage>
</div>

<style>
.stores > :global(.sheet.names) {
  --names: 28px;
}
.name {
  font-size: 12px;
  font-weight: 700;
}
.read {
  fill: var(--active-wash);
  fill-opacity: 0.8;
}
.output {
  fill: var(--fresh);
}
.reserved {
  fill: none;
  stroke: var(--fresh);
  stroke-dasharray: 4 3;
}
.cursor {
  stroke: var(--ink);
  stroke-width: 2;
}
.size {
  font-size: 12px;
  text-anchor: end;
  stroke: var(--card);
  stroke-width: 4px;
  stroke-linejoin: round;
  paint-order: stroke;
}
line.lookup {
  stroke: var(--accent);
  stroke-width: 2;
}
circle.lookup {
  fill: var(--accent);
  stroke: var(--card);
}
.count {
  font-size: 13px;
  font-weight: 700;
  text-anchor: middle;
  fill: var(--accent);
}
.stores:has(:global(input:focus-visible)) line.lookup {
  stroke-width: 5;
}
</style>
