<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import Switch from '#drawing/Switch.svelte';
import type { StageProps } from '#player/stage.ts';
import type { bankEngine } from '../engine/bank.ts';
import { describeBankDisk } from '../engine/bank-captions.ts';
import {
  analyzeRecording,
  BANK_VERDICTS,
  type BankVerdict,
  countVerdict,
  RECORDINGS,
} from '../engine/bank-disks.ts';
import BankCalls from './BankCalls.svelte';
import ControlRow from './ControlRow.svelte';

const { frame, controller }: StageProps<typeof bankEngine> = $props();
const { recording, callCount } = $derived(frame.state);
const analysis = $derived(analyzeRecording(recording));
const disks = $derived(analysis.disks[callCount]!);

const GRID = { top: 116, height: 102 };
const MARKS = { fine: '', lost: '−', broken: '×' };
/** The grid has room for the largest recording, so that a tile never moves. */
const [ROWS, COLUMNS] = [8, 29];
const PITCH = GRID.height / ROWS;
const getX = (i: number, part: number) => toPercent((Math.floor(i / ROWS) + part) / COLUMNS);
const getY = (i: number, part: number) => GRID.top + ((i % ROWS) + part) * PITCH;

/** Index of the selected disk; -1 if there is none. Reset whenever the disks change. */
let selected = $derived(disks && -1);
const note = $derived(
  disks[selected]
    ? describeBankDisk(disks[selected]!)
    : 'Each tile is a disk. The verdicts are recorded from real SQLite.',
);

function selectAtPointer({ offsetX, offsetY, currentTarget }: PointerEvent): void {
  const column = Math.floor((offsetX / (currentTarget as HTMLElement).offsetWidth) * COLUMNS);
  selected = column * ROWS + Math.min(ROWS - 1, Math.floor(offsetY / PITCH));
}

/** Selects the next disk with a verdict and another finding, or else the first with the verdict. */
function selectNext(kind: BankVerdict): void {
  const { finding } = disks[selected] ?? {};
  const matches = disks.flatMap(({ verdict }, i) => (verdict === kind ? i : []));
  selected = matches.find((i) => i > selected && disks[i]!.finding !== finding) ?? matches[0] ?? -1;
}

const toOptions = (values: string[]) => [...new Set(values)].map((each) => [each, each] as const);
const levels = $derived(
  RECORDINGS.flatMap((each) => (each.journal === recording.journal ? each.synchronous : [])),
);

function change(journal: string, level: string): void {
  const isRecorded = RECORDINGS.some((r) => r.journal === journal && r.synchronous === level);
  if (journal !== recording.journal || level !== recording.synchronous)
    controller?.act({ type: 'settings', journal, synchronous: isRecorded ? level : 'FULL' });
}
</script>

<Stage height={GRID.top + GRID.height} hasLaneNames panelWidth={330}>
  {#snippet picture()}
    <BankCalls execution={analysis.execution} {callCount} />
    <text class="lane" x="-8" y={GRID.top + 15} text-anchor="end">
      {disks.length}
      {disks.length === 1 ? 'disk' : 'disks'}
    </text>
    {#each disks as { verdict }, i (i)}
      <rect
        class="tile {verdict}"
        class:selected={i === selected}
        x={getX(i, 0.08)}
        y={getY(i, 0.08)}
        width={toPercent(0.84 / COLUMNS)}
        height={PITCH * 0.84}
        rx="2"
      />
      {#if verdict !== 'fine'}
        <svg x={getX(i, 0.5)} y={getY(i, 0.5)} overflow="visible">
          <path
            class="mark {verdict}"
            d={verdict === 'lost' ? 'M-2.5 0H2.5' : 'M-2.5 -2.5L2.5 2.5M2.5 -2.5L-2.5 2.5'}
          />
        </svg>
      {/if}
    {/each}
  {/snippet}
  {#snippet overlay()}
    {#if controller}
      <span
        class="pointer"
        aria-hidden="true"
        style:top="{GRID.top}px"
        onpointermove={selectAtPointer}
        onpointerdown={selectAtPointer}
      ></span>
    {/if}
  {/snippet}
  {#snippet panel()}
    <ControlRow>
      <Switch
        label="journal"
        options={toOptions(RECORDINGS.map(({ journal }) => journal))}
        value={recording.journal}
        onchange={(journal) => change(journal, recording.synchronous)}
      />
      <Switch
        label="synchronous"
        options={toOptions(['NORMAL', 'FULL', 'EXTRA'].filter((each) => levels.includes(each)))}
        value={recording.synchronous}
        onchange={(level) => change(recording.journal, level)}
      />
    </ControlRow>
    <p aria-live="polite">{note}</p>
  {/snippet}
  {#snippet legend()}
    <Legend>
      {#each BANK_VERDICTS as verdict (verdict)}
        {@const count = countVerdict(disks, verdict)}
        <li>
          <i class={verdict} aria-hidden="true">{MARKS[verdict]}</i>{count}
          {verdict}
          {#if controller && count > 0}<button
              class="by-hand"
              type="button"
              aria-label="Show a {verdict} disk"
              onclick={() => selectNext(verdict)}
            ></button>{/if}
        </li>
      {/each}
    </Legend>
  {/snippet}
</Stage>

<style>
.fine {
  --face: var(--card);
  --line: var(--fresh);
}
.lost {
  --face: var(--calm);
  --line: var(--calm-line);
  --mark: var(--on-calm);
}
.broken {
  --face: var(--danger);
  --line: var(--danger);
  --mark: var(--on-danger);
}
.tile {
  fill: var(--face);
  stroke: var(--line);
  stroke-width: 1.2;
  transform-box: fill-box;
  transform-origin: center;
}
/* The transition to a mirrored tile is a flip. */
.tile:not(.fine) {
  scale: 1 -1;
}
/* Tiles are no shared elements: animating hundreds of those blocks the page for 250 ms. */
@media (prefers-reduced-motion: no-preference) {
  :global(html:not([data-motion='off']) [data-ready]) .tile {
    transition: scale 400ms ease-in-out;

    @starting-style {
      scale: 1 0;
    }
  }
}
.tile.selected {
  stroke: var(--accent);
  stroke-width: 3.5;
}
.mark {
  stroke: var(--mark);
  stroke-width: 1.6;
}
.pointer,
button {
  position: absolute;
  inset: 0;
  cursor: pointer;
}
button {
  top: -13px;
  width: 100%;
  height: 44px;
  border: 0;
  background: none;
}
li {
  position: relative;
  font-weight: 700;
  white-space: nowrap;
}
i {
  display: grid;
  place-content: center;
  width: 1.1em;
  height: 1.1em;
  border: 1.5px solid var(--line);
  border-radius: 2px;
  background: var(--face);
  color: var(--mark);
  font-style: normal;
}
p {
  min-height: 3lh;
  margin-bottom: 0;
}
</style>
