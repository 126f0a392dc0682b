<script lang="ts">
import Cells from '#drawing/Cells.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import Delays from './Delays.svelte';
import type { callEngine } from './engine.ts';
import {
  type Call,
  countLate,
  getJitter,
  getTarget,
  isLate,
  listArrived,
  TARGETS,
} from './model.ts';
import { BASE_DELAY_MS } from './trace.ts';

/** The packets' delays and the resulting audio, above the content of the jitter buffer. */
const stage = getStage<typeof callEngine>();
const { frame, previous } = $derived(stage);
const { config, played } = $derived(frame.state);

const BUFFER_SLOTS = 5;
const MENUS = {
  target: [
    'Target delay',
    TARGETS.map((each) => [each, each === 'adaptive' ? 'Adaptive' : `${each} ms`] as const),
  ],
} as const;

const waiting = $derived(listArrived(frame.state).filter((packet) => packet >= played));
const slots = $derived(
  Array.from({ length: BUFFER_SLOTS }, (_, i) =>
    i < waiting.length ? ({ tone: 'data', text: waiting[i]! + 1 } as const) : null,
  ),
);
const speaker = $derived.by(() => {
  if (played === 0) return null;
  return isLate(config.target, played - 1)
    ? ({ tone: 'lost', text: `gap at ${played}` } as const)
    : ({ tone: 'done', text: `packet ${played}` } as const);
});

const listRows = (call: Call) =>
  [
    ['Lost by the network', '0'],
    ['Too late to play', `${countLate(config.target, call.played)} of ${call.played}`],
    ['Reported jitter', `${getJitter(listArrived(call).length).toFixed(1)} ms`],
    ['Fastest network delay', `${BASE_DELAY_MS} ms`],
    [
      'Delay including the target',
      `${BASE_DELAY_MS + getTarget(config.target, Math.max(0, call.played - 1))} ms`,
    ],
  ] as const;

describePicture(() => ({
  'Playing now': speaker?.text ?? 'nothing',
  'Packets in the buffer': waiting.map((packet) => packet + 1).join(', ') || 'none',
}));
</script>

<Stage height={354}>
  {#snippet picture()}
    <Delays call={frame.state} />
    <text class="heading" y="312">Playing now</text>
    <Cells title={null} name="speaker" rows={[[speaker]]} y={319} rowHeight={38} right={0.32} />
    <text class="heading" x="38%" y="312">
      Waiting in the buffer{waiting.length === 0 ? ': none' : ''}
    </text>
    <Cells title={null} name="buffer" rows={[slots]} y={319} rowHeight={38} left={0.375} />
  {/snippet}
  {#snippet panel()}
    <ConfigMenus menus={MENUS} />
    <StateTable rows={listRows(frame.state)} previous={listRows(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active-wash', 'this step'],
        ['calm', 'waiting'],
        ['fresh', 'played'],
        ['danger', 'gap'],
      ]}
    >
      <LegendItem meaning="packet in time"><circle r="3.5" fill="var(--ink)" /></LegendItem>
      <LegendItem meaning="packet too late">
        <path d="M-4-4 4 4M4-4-4 4" stroke="var(--danger)" stroke-width="2.5" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>
