<script lang="ts">
import Block from '../../../drawing/Block.svelte';
import Legend from '../../../drawing/Legend.svelte';
import { toPercent } from '../../../drawing/percent.ts';
import Stage from '../../../drawing/Stage.svelte';
import { formatInteger } from '../../../lab/format.ts';
import type { StageProps } from '../../../player/stage.ts';
import {
  bytesOn,
  type GrownFile,
  type GrownState,
  holdsDeletes,
  megabytes,
} from '../engine/grows/engine.ts';
import { ownGrowth } from '../growing-scenarios.ts';

const { frame, scenario, controller }: StageProps = $props();
const grown = $derived(frame.state as GrownState);
const keys = $derived(grown.growth.rounds.length * grown.growth.records);

/** Where the curve and the lanes of the levels are, in CSS pixels; the curve ends at so many bytes. */
const CURVE = { height: 96, most: 230e6 };
const LANES = { top: 118, step: 46, height: 26 };
const LEVELS = [0, 1, 2, 3];
/** How high the records of one round stand, before the first. */
const FIELD = LEVELS.length * LANES.step - 24;
const id = $props.id();

const laneOf = (level: number) => LANES.top + level * LANES.step;
/** One point for each flush and merge, as far across as its round has come. */
const curve = $derived.by(() => {
  const across = grown.round / grown.growth.rounds.length;
  const points = grown.disk.map((bytes, i) => {
    const x = (100 * across * (i + 1)) / grown.disk.length;
    return `${x.toFixed(2)} ${(CURVE.height * (1 - bytes / CURVE.most)).toFixed(1)}`;
  });
  return [`0 ${CURVE.height}`, ...points];
});

/** A file of deletes that the reader has touched: it would erase what lies under it. */
const touched = $derived(
  grown.files.find(({ number }) => number === controller?.selection.deletes),
);
const isDoomed = ({ level, from, to }: GrownFile): boolean =>
  touched !== undefined && level > touched.level && from <= touched.to && to >= touched.from;

/** In megabytes, as LevelDB's documents give it. */
const SMALL = 4;
const LARGE = 16;
const memtable = $derived(grown.growth.writeBufferBytes / 2 ** 20);

/** Where the slider stands while it is held. */
let held = $state<number | null>(null);
const records = $derived(held ?? grown.growth.records);

/** The whole job once more, with rounds of another length or another memtable. */
async function runOther(length: number, megabytes: number) {
  held = null;
  const { recordGrowth } = await import('../engine/grows/record.ts');
  await controller?.open(ownGrowth(recordGrowth(length, megabytes * 2 ** 20)));
  controller?.playToEnd('through');
}

function noteOf(level: number): string {
  const own = grown.files.filter((file) => file.level === level);
  const limit = grown.growth.limits[level]!;
  if (level === 0) return `${own.length} of ${limit} files`;
  const share = own.reduce((sum, { bytes }) => sum + bytes, 0) / limit;
  return `${Math.round(100 * share)} % full`;
}
</script>

{#snippet file(each: GrownFile)}
  {@const [x, width] = [toPercent(each.from / keys), toPercent(Math.max(0.004, (each.to - each.from + 1) / keys - 0.002))]}
  {#if holdsDeletes(each)}
    {@const half = each === touched ? 5 : 2.5}
    <rect class="deletes" data-shared-id="file-{each.number}" {x} {width} y={laneOf(each.level) + LANES.height / 2 - half} height={2 * half} rx="1" />
  {:else}
    <Block name="file-{each.number}" {x} {width} y={laneOf(each.level)} height={LANES.height} tone={isDoomed(each) ? 'active' : 'calm'} />
  {/if}
{/snippet}

<Stage label={scenario.engine.caption(grown, frame.events)} height={laneOf(LEVELS.length) - 8} hasLaneNames>
  {#snippet picture()}
    <text class="lane" x="-12" y="24" text-anchor="end">on disk</text>
    {#if grown.round === 0}
      <text class="sum" data-shared-id="sum" x="0" y="40">?</text>
      <text x="0" y={LANES.top - 8}>one round: {formatInteger(grown.growth.records)} records, {megabytes(grown.growth.records * grown.growth.recordBytes)}</text>
      <pattern {id} width="1" height="1" patternUnits="userSpaceOnUse"><rect class="record" width="0.8" height="0.75" /></pattern>
      <svg y={LANES.top + 6} width="100%" height={FIELD} viewBox="0 0 {grown.growth.records / 20} 20" preserveAspectRatio="none">
        <rect width="100%" height="100%" fill="url(#{id})" />
        <rect class="kept" x={grown.growth.records / 20 - 1} y="19" width="0.8" height="0.75" />
      </svg>
    {:else}
    <svg width="100%" height={CURVE.height} viewBox="0 0 100 {CURVE.height}" preserveAspectRatio="none">
      <path class="area" d="M{curve.join('L')}V{CURVE.height}z" />
      <path class="curve" d="M{curve.join('L')}" />
    </svg>
    <text class="sum" data-shared-id="sum" x="0" y="40">{megabytes(bytesOn(grown))}</text>
    <text class="small alive" x="0" y="60">for 9 KB alive</text>
    {#each LEVELS as level (level)}
      <line class="rule" x2="100%" y1={laneOf(level) - 10} y2={laneOf(level) - 10} />
      <text class="lane" x="-12" y={laneOf(level) + 11} text-anchor="end">level {level}</text>
      <text class="small note" x="-12" y={laneOf(level) + 27} text-anchor="end">{noteOf(level)}</text>
    {/each}
    {#each grown.files as each (each.number)}{@render file(each)}{/each}
    {/if}
  {/snippet}
  {#snippet overlay()}
    {#if controller}
      <div>
        {#each grown.files.filter(holdsDeletes) as each (each.number)}
          <button type="button" data-name="deletes-{each.number}" aria-pressed={each === touched} aria-label="Show what the deletes in file {each.number} would erase" style:left={toPercent(each.from / keys)} style:width={toPercent((each.to - each.from + 1) / keys)} style:top="{laneOf(each.level) - 6}px" style:height="38px" onclick={() => controller.select('deletes', each === touched ? null : each.number)}></button>
        {/each}
      </div>
    {/if}
  {/snippet}
  {#snippet panel()}
    {#if controller && grown.round > 0}
      <div class="remedies">
        <strong>What helps?</strong>
        <label>Delete after every
          <input type="range" min="100" max="1000" step="100" value={grown.growth.records} oninput={({ currentTarget }) => { held = currentTarget.valueAsNumber; }} onchange={({ currentTarget }) => runOther(currentTarget.valueAsNumber, memtable)} />
          <output>{formatInteger(records)} records</output>
        </label>
        <button type="button" class="button" onclick={() => runOther(grown.growth.records, memtable === SMALL ? LARGE : SMALL)}>A memtable of {memtable === SMALL ? LARGE : SMALL} MB</button>
        <button type="button" class="button" disabled={grown.round === grown.merged} onclick={() => controller.act({ type: 'merge-all' })}>Merge everything by hand</button>
      </div>
    {/if}
    <Legend colours={[['calm', 'a file with records, most of them deleted'], ['danger', `a file of deletes alone${controller ? '; touch one' : ''}`], ...(touched ? [['active', 'what it would erase'] as const] : [])]} />
  {/snippet}
</Stage>

<style>
  .remedies {
    display: flex;
    flex-wrap: wrap;
    gap: 8px 14px;
    align-items: center;
    margin-bottom: 12px;
  }
  label {
    display: flex;
    gap: 8px;
    align-items: center;
  }
  input {
    width: 130px;
    accent-color: var(--accent);
  }
  output {
    min-width: 6.5em;
    font-weight: 700;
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
  @container (max-width: 559px) {
    .note,
    .alive {
      display: none;
    }
  }
</style>
