<script lang="ts">
import { cumsum, max, range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { formatCount } from '#core/format.ts';
import Toggle from '#drawing/controls/Toggle.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import type { simEngine } from '../../engine/sim/engine.ts';
import { formatKey, nameEntry } from '../../engine/sim/phrases.ts';
import EntryCell from '../store/EntryCell.svelte';
import { type KeyChange, type KeyVersion, listKeyChanges } from './history.ts';

/** The column of one key, repeated after each change. A line follows each version until it is dropped. */
const stage = getStage<typeof simEngine>();
const { frame, frames, controller } = $derived(stage);
const { config } = $derived(frame.state);
const key = $derived(config.trackedKey!);

const COLUMNS = 5;
const TOP_PX = 44;
const ROW_PX = 42;
const LANE_GAP_PX = 7;
/** Width of a cell, as a fraction of the picture's. */
const CELL_WIDTH = 0.125;

const changes = $derived(listKeyChanges(frames, key));
const shown = $derived(changes.filter((change) => change.frame <= frame.index).slice(-COLUMNS));
const listInLevel = ({ versions }: KeyChange, level: number) =>
  versions.filter((version) => version.level === level);
const deepest = $derived(max(changes, ({ versions }) => max(versions, ({ level }) => level)) ?? 0);
/** Each lane has a row for each version that it holds at one time. The first is the memtable's. */
const lanes = $derived.by(() => {
  const rows = range(-1, deepest + 1).map((level) =>
    Math.max(1, ...changes.map((change) => listInLevel(change, level).length)),
  );
  const ends = cumsum(rows, (count) => count * ROW_PX + LANE_GAP_PX);
  return rows.map((count, i) => ({
    height: count * ROW_PX,
    bottom: TOP_PX + ends[i]! - LANE_GAP_PX,
  }));
});
const totalY = $derived(lanes.at(-1)!.bottom + 22);
const height = $derived(totalY + 8);

const getX = scaleLinear([-0.5, COLUMNS - 0.5], [0, 1]);
/** Returns the middle of a version's row. The oldest version is at the bottom of its lane. */
function getY(change: KeyChange, version: KeyVersion): number {
  const older = listInLevel(change, version.level).toReversed().indexOf(version);
  return lanes[version.level + 1]!.bottom - (older + 0.5) * ROW_PX;
}

/** Lines from each version to its place in the next column, or to the cross at which it is dropped. */
const links = $derived(
  shown.slice(1).flatMap((change, i) =>
    shown[i]!.versions.map((version) => {
      const next = change.versions.find(({ entry }) => entry.seq === version.entry.seq);
      const [from, y] = [1000 * (getX(i) + CELL_WIDTH / 2), getY(shown[i]!, version)];
      const [to, nextY] = next
        ? [1000 * (getX(i + 1) - CELL_WIDTH / 2), getY(change, next)]
        : [from + 38, y];
      const middle = (from + to) / 2;
      return {
        id: `${change.frame}-${version.entry.seq}`,
        d: `M${from} ${y}C${middle} ${y} ${middle} ${nextY} ${to} ${nextY}`,
        isTombstone: version.entry.type === 'delete',
        isLatest: change === shown.at(-1),
        cross: next ? null : { x: to / 1000, y },
      };
    }),
  ),
);

const dropsEarly = $derived(config.rules.dropTombstonesEarly === true);
function toggleRule(): void {
  const { dropTombstonesEarly: _, ...rules } = config.rules;
  controller?.configure?.({
    ...config,
    rules: dropsEarly ? rules : { ...rules, dropTombstonesEarly: true },
  });
}

describePicture(() => ({
  [`Versions of key ${formatKey(config, key)}`]: [
    ['After', 'Stored', 'A get returns'],
    ...shown.map(({ title, versions, value }) => [
      title[0],
      versions
        .map(
          ({ entry, level }) =>
            `${nameEntry(config, entry)} in ${level < 0 ? 'the memtable' : `L${level}`}`,
        )
        .join(', ') || 'nothing',
      value ?? 'not found',
    ]),
  ],
}));
</script>

{#snippet label(long: string, short: string)}
  <tspan class="long">{long}</tspan><tspan class="short">{short}</tspan>
{/snippet}

{#snippet settings()}
  <Toggle isOn={!dropsEarly} ontoggle={toggleRule}>
    Keep a tombstone while a deeper level covers its key
  </Toggle>
{/snippet}

<div class="history">
  <Stage {height} hasLaneNames {settings}>
    {#snippet picture()}
      <text class="small margin" x="-9" y="35">
        {@render label(`Get(${formatKey(config, key)})`, 'Get')}
      </text>
      {#each lanes as { bottom, height }, i (i)}
        <rect class="well" y={bottom - height} width="100%" {height} rx="4" />
        <text class="bold margin" x="-9" y={bottom - height / 2 + 5}>
          {#if i === 0}{@render label('Memtable', 'Mem')}{:else}L{i - 1}{/if}
        </text>
      {/each}
      <text class="small margin" x="-9" y={totalY}>{@render label('Stored', 'Sum')}</text>
      <svg viewBox="0 0 1000 {height}" preserveAspectRatio="none" {height} overflow="visible">
        {#each links as { id, d, isTombstone } (id)}
          <path
            class={['link', { red: isTombstone }]}
            data-part="earlier"
            {d}
            vector-effect="non-scaling-stroke"
          />
        {/each}
      </svg>
      {#each links as { id, cross, isLatest } (id)}
        {#if cross}
          <SharedElement name="cross-{id}" x={toPercent(cross.x)} y={cross.y}>
            <g data-part={isLatest ? 'dropped' : ''}>
              <path class="cross halo" d="M-5-5 5 5M5-5-5 5" />
              <path class="cross" d="M-5-5 5 5M5-5-5 5" />
            </g>
          </SharedElement>
        {/if}
      {/each}
      {#each shown as change, i (change.frame)}
        {const { title, versions, value } = $derived(change)}
        {const x = $derived(toPercent(getX(i)))}
        {const isGrown = $derived(versions.length > shown[0]!.versions.length)}
        <SharedElement name="change-{change.frame}" {x} y={0}>
          <rect
            class={['title', { now: i === shown.length - 1 }]}
            x="-9.5%"
            width="19%"
            height="21"
            rx="3"
          />
          <text class={['bold centre', { now: i === shown.length - 1 }]} y="15.5">
            {@render label(title[0], title[1])}
          </text>
          <text
            class={[
              'small centre',
              { wrong: value !== null && i > 0 && shown[i - 1]!.value === null },
            ]}
            y="35"
          >
            {#if value === null}{@render label('not found', 'none')}{:else}{value}{/if}
          </text>
          <text
            class={['bold centre', { wrong: isGrown, freed: versions.length === 0 }]}
            y={totalY}
          >
            {@render label(
              formatCount(versions.length, 'entry', 'entries'),
              String(versions.length),
            )}
          </text>
        </SharedElement>
        {#each versions as version (version.entry.seq)}
          {const { entry } = $derived(version)}
          <SharedElement
            name="version-{change.frame}-{entry.seq}"
            from="version-{shown[i - 1]?.frame}-{entry.seq}"
            {x}
            y={getY(change, version) - 20}
          >
            <EntryCell
              {config}
              cell={{ entry, tone: 'calm', isInSnapshot: false }}
              place={i === shown.length - 1 ? 'latest' : 'earlier'}
              width={CELL_WIDTH}
              height={34}
              hasDots
              isNamed
            />
          </SharedElement>
        {/each}
      {/each}
    {/snippet}
    {#snippet legend()}
      <Legend
        colours={[
          ['calm', 'value'],
          ['danger', 'tombstone'],
        ]}
      >
        <LegendItem meaning="a write to disk" width={6} drawnAs=".dots">
          <circle r="2.5" />
        </LegendItem>
        <LegendItem meaning="dropped" width={12} drawnAs=".cross">
          <path class="cross" d="M-4-4 4 4M4-4-4 4" />
        </LegendItem>
      </Legend>
    {/snippet}
  </Stage>
</div>

<style>
.history {
  container: history / inline-size;
}
.history > :global(.sheet.names) {
  --names: max(80px, 5.6 * var(--min-font, 0px));
  container: sheet / inline-size;
  /* The cells are roomy from 1.9 times this width. */
  font-size: 220px;
}
.margin {
  text-anchor: end;
}
.centre {
  text-anchor: middle;
}
text.bold {
  font-size: 14px;
}
.title {
  fill: none;
}
.title.now {
  fill: var(--active);
}
text.now {
  fill: var(--on-active);
}
.freed {
  fill: var(--fresh-ink);
}
.link {
  fill: none;
  stroke: var(--calm-line);
  stroke-width: 1.5;
}
.link.red,
.cross {
  stroke: var(--danger);
  stroke-width: 2.5;
}
.cross {
  stroke-width: 3;
  stroke-linecap: round;
}
.halo {
  stroke: var(--card);
  stroke-width: 6;
}
circle {
  fill: var(--ink);
}
.short {
  display: none;
}
@container history (max-width: 499px) {
  .long {
    display: none;
  }
  .short {
    display: inline;
  }
  text.bold {
    font-size: 13px;
  }
}
@container history (max-width: 499px) {
  .history > :global(.sheet.names) {
    --names: 40px;
  }
}
</style>
