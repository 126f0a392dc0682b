<script lang="ts">
import { range } from 'd3-array';
import { formatInteger } from '#core/format.ts';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import type { WriteCostConfig } from '../../engine/write-costs/engine.ts';
import type { TableRange, TraceStep } from '../../engine/write-costs/trace.ts';
import { type Block, drawBlocks } from '../ranges/shapes.ts';

/** The WAL and the levels of a store, with one entry as a diamond, and a disc for each of its writes. */
interface Props {
  step: TraceStep;
  config: WriteCostConfig;
  /** Number of lanes, the WAL included, and the distance between them in CSS pixels. */
  lanes: number;
  pitch: number;
  /** Widths of the lanes and of the whole part, as fractions of the picture's. */
  laneWidth: number;
  width: number;
  /** Prefix of the shared IDs. */
  prefix: string;
}
const { step, config, lanes, pitch, laneWidth, width, prefix }: Props = $props();
const { kind, levels, holder, tableWrite, entryWrites, age } = $derived(step);

const TOP_PX = 28;
const LANE_PX = 26;
/** As a fraction of a lane's width. */
const TABLE_GAP = 0.006;
const DISCS = { perRow: 3, max: 6, pitch: 19 };

/** Returns the top of a level's lane. The WAL is level -1. */
const getTop = (level: number): number => TOP_PX + (level + 1) * pitch;
const toBlock = ({ from, to }: Omit<TableRange, 'number'>, level: number): Block => ({
  from: from / config.keys,
  to: to / config.keys,
  y: getTop(level),
  height: LANE_PX,
});
/** The tables of L0 overlap, so each has a row, and the newest is on top. */
const blocks = $derived(
  levels.slice(0, lanes - 1).flatMap((tables, level) =>
    tables.map((table) => {
      const block = { ...toBlock(table, level), number: table.number };
      if (level > 0) return block;
      const row = LANE_PX / Math.max(4, tables.length);
      const older = tables.filter(({ number }) => number < table.number).length;
      return { ...block, y: block.y + LANE_PX - (older + 1) * row, height: row - 1.5 };
    }),
  ),
);
const isOutput = ({ number }: { number: number }): boolean =>
  tableWrite?.outputs.some((output) => output.number === number) ?? false;
/** Key range of the compaction's upper inputs, which have just left their level. */
const input = $derived.by(() => {
  const { upperInputs = [], outputLevel = 0 } = tableWrite ?? {};
  if (upperInputs.length === 0) return null;
  const from = Math.min(...upperInputs.map((table) => table.from));
  const to = Math.max(...upperInputs.map((table) => table.to));
  return toBlock({ from, to }, outputLevel - 1);
});

const entryX = $derived((laneWidth * (config.key + 0.5)) / config.keys);
const entryY = $derived.by(() => {
  const block = blocks.find(({ number }) => number === holder?.number);
  if (block) return block.y + block.height / 2;
  return entryWrites.length === 1 ? getTop(-1) + LANE_PX / 2 : null;
});
/** The latest writes in each lane. Their numbers show if earlier ones are left out. */
const discs = $derived(
  range(-1, lanes - 1).flatMap((level) => {
    const numbers = entryWrites
      .flatMap((write, i) => ((write.level ?? -1) === level ? i + 1 : []))
      .slice(-DISCS.max);
    return numbers.map((number, i) => {
      const row = numbers.length > DISCS.perRow ? Math.floor(i / DISCS.perRow) - 0.5 : 0;
      return {
        number,
        isRewrite: entryWrites[number - 1]!.kind === 'rewrite',
        dx: 15 + (i % DISCS.perRow) * DISCS.pitch,
        y: getTop(level) + LANE_PX / 2 + row * DISCS.pitch,
      };
    });
  }),
);
const height = $derived(getTop(lanes - 1));
</script>

<text class="heading" y="15">
  One entry, key {config.key}{#if age > 1}<tspan class="age">
      , {formatInteger(age)} writes later
    </tspan>{/if}
</text>
<text class="small is-wide-only" x={toPercent(width)} y="15" text-anchor="end">Its writes</text>
{#each range(-1, lanes - 1) as level (level)}
  <text class="name" x="-7" y={getTop(level) + LANE_PX / 2 + 5}>
    {level < 0 ? 'WAL' : `L${level}`}
  </text>
  <rect class="well" y={getTop(level)} width={toPercent(laneWidth)} height={LANE_PX} rx="3" />
{/each}
<svg
  viewBox="0 0 1000 {height}"
  preserveAspectRatio="none"
  width={toPercent(laneWidth)}
  {height}
  overflow="visible"
>
  <path
    class="old"
    data-part="tables"
    d={drawBlocks(
      blocks.filter((block) => !isOutput(block)),
      TABLE_GAP,
    )}
  />
  <g data-part="compaction">
    <path class="band" d={drawBlocks(input ? [{ ...input, height: pitch }] : [])} />
    <path class="moved" d={drawBlocks(input ? [input] : [])} />
    <path
      class={input && kind !== 'move' ? 'rewritten' : 'moved'}
      d={drawBlocks(blocks.filter(isOutput), TABLE_GAP)}
      vector-effect="non-scaling-stroke"
    />
  </g>
</svg>
{#if entryY !== null}
  <SharedElement name="{prefix}-entry" x={toPercent(entryX)} y={entryY}>
    <path class="entry" data-part="entry" data-stays d="M0-9 9 0 0 9-9 0z" />
  </SharedElement>
{/if}
{#if kind === 'drop'}
  <SharedElement
    name="{prefix}-drop"
    x={toPercent(entryX)}
    y={getTop(tableWrite!.outputLevel) + LANE_PX / 2}
  >
    <g class="cross" data-part="drop">
      <path class="halo" d="M-6-6 6 6M6-6-6 6" />
      <path d="M-6-6 6 6M6-6-6 6" />
    </g>
  </SharedElement>
{/if}
{#each discs as { number, isRewrite, dx, y } (number)}
  <svg x={toPercent(laneWidth)} overflow="visible">
    <SharedElement name="{prefix}-write-{number}" from="{prefix}-entry" x={dx} {y} isDelayed>
      <g class={['disc', { rewritten: isRewrite }]} data-part="write {number}, writes">
        <circle r="9" />
        <text y="4.3">{number}</text>
      </g>
    </SharedElement>
  </svg>
{/each}

<style>
.age {
  font-weight: 400;
  fill: var(--soft);
}
.name {
  font-size: 13px;
  font-weight: 700;
  text-anchor: end;
}
.old {
  fill: color-mix(in oklab, var(--calm) 85%, var(--calm-line));
}
.moved,
.band,
circle {
  fill: var(--edge);
}
.band {
  fill-opacity: 0.2;
}
path.rewritten,
.rewritten circle {
  fill: var(--active);
  stroke: var(--active-line);
}
.entry {
  fill: var(--card);
  stroke: var(--ink);
  stroke-width: 2;
}
.cross {
  stroke: var(--danger);
  stroke-width: 3;
  stroke-linecap: round;
}
.halo {
  stroke: var(--card);
  stroke-width: 7;
}
.disc text {
  font-size: 12px;
  font-weight: 700;
  letter-spacing: -0.04em;
  text-anchor: middle;
  fill: var(--eye);
}
.rewritten text {
  fill: var(--on-active);
}
</style>
