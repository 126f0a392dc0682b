<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { type DeviceKindId, formatDeviceKind, getDeviceKind } from '../engine/kinds.ts';
import { describeCell, formatPath } from '../engine/matrix/captions.ts';
import type { matrixEngine } from '../engine/matrix/engine.ts';
import { cellKey, isFull, type MatrixCell } from '../engine/matrix/types.ts';
import MatrixPanel from './matrix/MatrixPanel.svelte';
import MatrixSettings from './matrix/MatrixSettings.svelte';
import Mix from './matrix/Mix.svelte';

/** Connectivity matrix of device kinds; a cell can be predicted, simulated and inspected. */
const stage = getStage<typeof matrixEngine>();
const { frame, frames, scenario, controller } = $derived(stage);
const table = $derived(frames[frame.index]!.state);
const { kinds } = $derived(table.config);
const caption = $derived(scenario.engine.caption(frame.state, frame.events));
/** Index of the row that the caption describes; -1 if it describes none. */
const currentRow = $derived.by(() => {
  const [event] = frame.events;
  return event?.kind === 'row' && !isFull(table) ? kinds.indexOf(event.a) : -1;
});
let picked = $state<{ readonly a: DeviceKindId; readonly b: DeviceKindId } | null>(null);
let pickedAt = $state.raw<typeof frame>();
const pick = (a: DeviceKindId, b: DeviceKindId) => {
  picked = { a, b };
  pickedAt = frame;
};
/** Until the next step, the caption is about the picked cell. */
const remark = $derived.by(() => {
  const played = picked && pickedAt === frame && table.cells[cellKey(picked.a, picked.b)];
  return played ? describeCell(played) : undefined;
});

/** CSS pixels down; across, shares of the width. */
const TOP = 22;
const ROW_HEIGHT = 27;
const cell = $derived(1 / kinds.length);

const SHORT_TITLES: Readonly<Record<DeviceKindId, string>> = {
  none: 'no NAT',
  firewall: 'firewall',
  'full-cone': 'full cone',
  'restricted-cone': 'restricted',
  'port-restricted-cone': 'port-restr.',
  symmetric: 'symmetric',
  linux: 'Linux',
  'linux-open': 'Linux, open',
  'linux-random': 'L., random',
  'udp-blocked': 'no UDP',
};
const LETTER = { direct: 'D', punched: 'P', birthday: 'G', relayed: 'R' } as const;
const LEGEND = [
  ['direct', 'direct'],
  ['punched', 'punched'],
  ['relayed', 'relay'],
  ['birthday', 'guessed'],
] as const;
const pathKinds = $derived(table.lastGuessedKey === null ? LEGEND.slice(0, -1) : LEGEND);
const tone = (played: MatrixCell | undefined) => played?.outcome.path ?? 'open';
const isPicked = (a: DeviceKindId, b: DeviceKindId) => picked?.a === a && picked.b === b;
const letter = ({ outcome: { path, learned } }: MatrixCell) =>
  path ? `${LETTER[path]}${learned && path !== 'birthday' ? '*' : ''}` : '';

describePicture(() => ({
  'Path between A (rows) and B (columns)': [
    ['A is behind', ...kinds.map((b) => getDeviceKind(b).title)],
    ...kinds.map((a) => [
      getDeviceKind(a).title,
      ...kinds.map((b) => {
        const played = table.cells[cellKey(a, b)];
        return played ? formatPath(played.outcome) : 'not simulated';
      }),
    ]),
  ],
}));
</script>

<Stage
  height={TOP + kinds.length * ROW_HEIGHT + 2}
  overlay={controller && presses}
  hasLaneNames
  {remark}
  panelPlace="below"
  settings={controller && settings}
>
  {#snippet picture()}
    <text class="small" x="-12" y={TOP - 8} text-anchor="end">A ↓ B →</text>
    {#each kinds as kind, i (kind)}
      <text class="head wide" x={toPercent((i + 0.5) * cell)} y={TOP - 8} text-anchor="middle">
        {SHORT_TITLES[kind]}
      </text>
      <svg class="narrow" x={toPercent((i + 0.5) * cell)} y={TOP - 6} overflow="visible">
        <text class="head column" x="2" y="4" transform="rotate(-90)">{SHORT_TITLES[kind]}</text>
      </svg>
      <text
        class={['head', { bold: i === currentRow }]}
        x="-12"
        y={TOP + i * ROW_HEIGHT + 18}
        text-anchor="end"
      >
        {SHORT_TITLES[kind]}
      </text>
    {/each}
    {#each kinds as a, row (a)}
      {#each kinds as b, column (b)}
        {const played = $derived(table.cells[cellKey(a, b)])}
        {const [x, y] = $derived([column * cell, TOP + row * ROW_HEIGHT])}
        <rect
          class={['cell', tone(played), { picked: isPicked(a, b) }]}
          x={toPercent(x)}
          width={toPercent(cell * 0.96)}
          {y}
          height={ROW_HEIGHT - 3}
          rx="3"
        />
        {#if played?.outcome.path}
          <text
            class="route-label wide {tone(played)}"
            x={toPercent(x + cell / 2)}
            y={y + 17}
            text-anchor="middle"
          >
            {formatPath(played.outcome)}
          </text>
          <text
            class="route-label narrow {tone(played)}"
            x={toPercent(x + cell / 2)}
            y={y + 17}
            text-anchor="middle"
          >
            {letter(played)}
          </text>
        {/if}
      {/each}
    {/each}
    {#if currentRow >= 0}
      <rect
        class="current-row"
        x="-0.4%"
        y={TOP + currentRow * ROW_HEIGHT - 1.5}
        width="100.4%"
        height={ROW_HEIGHT}
        rx="4"
      />
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend>
      {#each pathKinds as [pathKind, word] (pathKind)}
        <LegendItem meaning={word}>
          <rect class="cell {pathKind}" x="-8" y="-8" width="16" height="16" rx="3" />
          <text class="route-label narrow {pathKind}" y="4.5" text-anchor="middle">
            {LETTER[pathKind]}
          </text>
        </LegendItem>
      {/each}
      <li>* learned port</li>
    </Legend>
  {/snippet}
  {#snippet panel()}
    <div class="columns">
      {#if controller}<MatrixPanel
          {table}
          {controller}
          caption={remark ?? caption}
          {picked}
          onpick={pick}
        />{/if}
      <Mix {table} isInteractive={controller !== undefined} />
    </div>
  {/snippet}
</Stage>

{#snippet settings()}<MatrixSettings {table} controller={controller!} />{/snippet}

{#snippet presses()}
  <div>
    {#each kinds as a, row (a)}
      {#each kinds as b, column (b)}
        {const played = $derived(table.cells[cellKey(a, b)])}
        <button
          type="button"
          data-name="cell-{row}-{column}"
          tabindex="-1"
          aria-pressed={isPicked(a, b)}
          aria-label="A {formatDeviceKind(getDeviceKind(a))}, B {formatDeviceKind(
            getDeviceKind(b),
          )}{played ? `: ${formatPath(played.outcome)}` : ', not simulated'}"
          style="left: {toPercent(column * cell)}; top: {TOP +
            row * ROW_HEIGHT}px; width: {toPercent(cell)}; height: {ROW_HEIGHT}px"
          onclick={() => pick(a, b)}
        ></button>
      {/each}
    {/each}
  </div>
{/snippet}

<style>
.head {
  font-size: 12.5px;
}
.route-label {
  fill: var(--ink);
  font-size: 12.5px;
  font-weight: 550;
}
.cell {
  fill: var(--well);
}
.cell.direct {
  fill: var(--fresh);
}
.cell.punched {
  fill: var(--accent-wash);
  stroke: var(--accent);
}
.cell.birthday {
  fill: var(--active-wash);
  stroke: var(--active-line);
}
.cell.relayed {
  fill: var(--card);
  stroke: var(--danger);
  stroke-dasharray: 3 2.5;
}
.current-row {
  fill: none;
  stroke: var(--active-line);
  stroke-width: 3;
}
.cell.picked {
  stroke: var(--ink);
  stroke-width: 2.5;
  stroke-dasharray: none;
}
.route-label.direct {
  fill: var(--on-fresh);
}
.route-label.relayed {
  fill: var(--danger-ink);
}
.narrow {
  display: none;
}
@container (width < 800px) {
  .wide {
    display: none;
  }
  .narrow {
    display: inline;
  }
}
.columns {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 400px), 1fr));
  gap: 8px 28px;
}
/* Beside an article's text the panel only explains a cell. All controls has the menus and shares. */
:global(.teaching) .columns > :global(:nth-child(2)),
:global(.teaching) .columns :global(label) {
  display: none;
}
/* A slide's larger text does not fit the level column names. */
:global([data-view='slide'] .figure):has(.column) {
  --max-stage-width: 799px;
}
/* Room for the upright column names. A slide slants them. */
@container (width < 800px) {
  :global(.sheet):has(.column) {
    margin-top: 54px;
  }
}
@container (560px <= width < 800px) {
  :global([data-min-font] .sheet):has(.column) {
    margin-top: 30px;
  }
  :global([data-min-font]) .column {
    transform: translate(-12px, -2px) rotate(-25deg);
  }
}
</style>
