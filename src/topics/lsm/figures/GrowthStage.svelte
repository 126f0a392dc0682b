<script lang="ts">
import { formatInteger } from '#core/format.ts';
import Block from '#drawing/Block.svelte';
import Button from '#drawing/controls/Button.svelte';
import Slider from '#drawing/controls/Slider.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  formatDecimalBytes,
  type GrowthTable,
  getDiskBytes,
  isTombstoneOnly,
  type spaceGrowthEngine,
} from '../engine/space-growth/engine.ts';
import {
  createCustomGrowthScenario,
  LARGE_MEMTABLE_MB,
  ROUND_LENGTHS,
  SMALL_MEMTABLE_MB,
} from '../scenarios/space-growth.ts';

const stage = getStage<typeof spaceGrowthEngine>();
const { frame, controller } = $derived(stage);
const growthState = $derived(frame.state);
const keys = $derived(growthState.growth.rounds.length * growthState.growth.records);

/** Geometry of the disk curve and the level lanes, in CSS pixels. */
const CURVE = { top: 42, height: 60, maxBytes: 230e6 };
const LANES = { top: 118, step: 46, height: 26 };
const LEVELS = [0, 1, 2, 3];
/** The grid shows one round's records before the first round. */
const RECORD_GRID_HEIGHT_PX = LEVELS.length * LANES.step - 24;
const id = $props.id();

const getLaneY = (level: number) => LANES.top + level * LANES.step;
/** One point for each flush and merge, as far across as its round has come. */
const curve = $derived.by(() => {
  const across = growthState.round / growthState.growth.rounds.length;
  const points = growthState.diskBytesHistory.map((bytes, i) => {
    const x = (100 * across * (i + 1)) / growthState.diskBytesHistory.length;
    return `${x.toFixed(2)} ${(CURVE.height * (1 - bytes / CURVE.maxBytes)).toFixed(1)}`;
  });
  return [`0 ${CURVE.height}`, ...points];
});

/** Leftmost tombstone-only file, which carries the label for all of them. */
const labelledFile = $derived(growthState.files.find(isTombstoneOnly));

/** Tombstone-only file that the reader selected; overlapping files below it are highlighted. */
const selectedFile = $derived(
  growthState.files.find(({ number }) => number === controller?.selection.deletes),
);
const isBelowSelection = ({ level, from, to }: GrowthTable): boolean =>
  selectedFile !== undefined &&
  level > selectedFile.level &&
  from <= selectedFile.to &&
  to >= selectedFile.from;

/** In megabytes, as LevelDB's documents give it. */
const memtable = $derived(growthState.growth.writeBufferBytes / 2 ** 20);

/** Simulates the run again with another round length or memtable size. */
async function rerun(records: number, megabytes: number) {
  await controller?.open(await createCustomGrowthScenario({ records, megabytes }));
  controller?.playToEnd('through');
}

function formatLevelFill(level: number): string {
  const levelFiles = growthState.files.filter((file) => file.level === level);
  const limit = growthState.growth.limits[level]!;
  if (level === 0) return `${levelFiles.length} of ${limit} files`;
  const share = levelFiles.reduce((sum, { bytes }) => sum + bytes, 0) / limit;
  return `${Math.round(100 * share)}% full`;
}

describePicture(() => ({
  Round: `${growthState.round} of ${growthState.growth.rounds.length}`,
  'On disk': formatDecimalBytes(getDiskBytes(growthState)),
  Levels: [
    ['Level', 'Fill', 'SSTables', 'Of these, only tombstones'],
    ...LEVELS.map((level) => {
      const files = growthState.files.filter((file) => file.level === level);
      return [
        `L${level}`,
        formatLevelFill(level),
        files.length,
        files.filter(isTombstoneOnly).length,
      ];
    }),
  ],
}));
</script>

{#snippet file(each: GrowthTable)}
  {const [x, width] = $derived([
    toPercent(each.from / keys),
    toPercent(Math.max(0.004, (each.to - each.from + 1) / keys - 0.002)),
  ])}
  {#if isTombstoneOnly(each)}
    {const half = $derived(each === selectedFile ? 5 : 2.5)}
    <rect
      class="deletes"
      data-shared-id="file-{each.number}"
      {x}
      {width}
      y={getLaneY(each.level) + LANES.height / 2 - half}
      height={2 * half}
      rx="1"
    />
  {:else}
    <Block
      name="file-{each.number}"
      {x}
      {width}
      y={getLaneY(each.level)}
      height={LANES.height}
      tone={isBelowSelection(each) ? 'active' : 'calm'}
    />
  {/if}
{/snippet}

<Stage
  height={getLaneY(LEVELS.length) - 8}
  hasLaneNames
  panelPlace="below"
  panel={controller && remedies}
>
  {#snippet picture()}
    <text class="lane" x="-12" y="24" text-anchor="end">On disk</text>
    {#if growthState.round === 0}
      <text class="sum" data-shared-id="sum" x="0" y="30">?</text>
      <text x="0" y={LANES.top - 8}>
        one round: {formatInteger(growthState.growth.records)} records, {formatDecimalBytes(
          growthState.growth.records * growthState.growth.recordBytes,
        )}
      </text>
      <pattern {id} width="1" height="1" patternUnits="userSpaceOnUse">
        <rect class="record" width="0.8" height="0.75" />
      </pattern>
      <svg
        y={LANES.top + 6}
        width="100%"
        height={RECORD_GRID_HEIGHT_PX}
        viewBox="0 0 {growthState.growth.records / 20} 20"
        preserveAspectRatio="none"
      >
        <rect width="100%" height="100%" fill="url(#{id})" />
        <rect
          class="kept"
          x={growthState.growth.records / 20 - 1}
          y="19"
          width="0.8"
          height="0.75"
        />
      </svg>
    {:else}
      <svg
        y={CURVE.top}
        width="100%"
        height={CURVE.height}
        viewBox="0 0 100 {CURVE.height}"
        preserveAspectRatio="none"
      >
        <path class="area" d="M{curve.join('L')}V{CURVE.height}z" />
        <path class="curve" d="M{curve.join('L')}" />
      </svg>
      <text class="sum" data-shared-id="sum" x="0" y="30">
        {formatDecimalBytes(getDiskBytes(growthState))}
      </text>
      <text class="small" x="100%" y="14" text-anchor="end">for 9 KB of live data</text>
      <text class="small" x="-12" y={CURVE.top + CURVE.height} text-anchor="end">over time →</text>
      {#each LEVELS as level (level)}
        <line class="rule" x2="100%" y1={getLaneY(level) - 10} y2={getLaneY(level) - 10} />
        <text class="lane" x="-12" y={getLaneY(level) + 11} text-anchor="end">L{level}</text>
        <text class="small note" x="-12" y={getLaneY(level) + 27} text-anchor="end">
          {formatLevelFill(level)}
        </text>
      {/each}
      {#each growthState.files as each (each.number)}{@render file(each)}{/each}
      {#if labelledFile}
        <text
          class="deletes-label"
          x={toPercent(Math.min(0.7, labelledFile.from / keys))}
          y={getLaneY(labelledFile.level) + 5}
        >
          tombstones
        </text>
      {/if}
    {/if}
  {/snippet}
  {#snippet overlay()}
    {#if controller}
      <div>
        {#each growthState.files.filter(isTombstoneOnly) as each (each.number)}
          <button
            type="button"
            data-name="deletes-{each.number}"
            aria-pressed={each === selectedFile}
            aria-label="Show what the tombstones in SSTable {each.number} hide"
            style:left={toPercent(each.from / keys)}
            style:width={toPercent((each.to - each.from + 1) / keys)}
            style:top="{getLaneY(each.level) - 6}px"
            style:height="38px"
            onclick={() => controller.select('deletes', each === selectedFile ? null : each.number)}
          ></button>
        {/each}
      </div>
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={growthState.round === 0
        ? [
            ['calm', 'record that is deleted'],
            ['active', 'record that is kept'],
          ]
        : [
            ['calm', 'SSTable of records, over its key range'],
            ['danger', `SSTable of tombstones${controller ? ' (select one)' : ''}`],
            ...(selectedFile ? [['active', 'records that it hides'] as const] : []),
          ]}
    />
  {/snippet}
</Stage>

{#snippet remedies()}
  <div class="remedies">
    <Slider
      label="Delete after every"
      {...ROUND_LENGTHS}
      value={growthState.growth.records}
      format={(records) => `${formatInteger(records)} records`}
      onchange={(records) => rerun(records, memtable)}
    />
    <Button
      onclick={() =>
        rerun(
          growthState.growth.records,
          memtable === SMALL_MEMTABLE_MB ? LARGE_MEMTABLE_MB : SMALL_MEMTABLE_MB,
        )}
    >
      Use a memtable of {memtable === SMALL_MEMTABLE_MB ? LARGE_MEMTABLE_MB : SMALL_MEMTABLE_MB} MB
    </Button>
    <Button
      disabled={growthState.round === 0 ||
        growthState.round === growthState.lastFullCompactionRound}
      onclick={() => controller?.act({ type: 'merge-all' })}
    >
      Run a manual compaction
    </Button>
  </div>
{/snippet}

<style>
.remedies {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 14px;
  align-items: center;
}
.remedies :global(b) {
  flex: none;
}
.sum {
  font: 800 34px var(--display);
  letter-spacing: -0.03em;
}
.area {
  fill: var(--well);
}
.curve {
  fill: none;
  stroke: var(--ink);
  stroke-width: 2.5;
  vector-effect: non-scaling-stroke;
}
.record {
  fill: var(--calm);
}
.kept {
  fill: var(--active);
}
.deletes {
  fill: var(--danger);
}
.deletes-label {
  font-size: 13px;
  font-weight: 700;
  fill: var(--danger-ink);
}
@container (max-width: 559px) {
  .note {
    display: none;
  }
}
/* The two legends need the same height, or a step would change the scale of a slide's column. */
@container (--narrow) {
  :global([data-view='slide'] .figure):has(.sum) :global(.side > .legend li) {
    width: 100%;
  }
}
</style>
