<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import SequenceDiagram from '#drawing/sequence/SequenceDiagram.svelte';
import type { CustomState } from '../../engine/custom/engine.ts';
import { quoteMessage } from '../../engine/custom/message-text.ts';
import type { RunFault } from '../../engine/custom/verdict-text.ts';
import Glyph from '../Glyph.svelte';
import {
  DECISION_RADIUS,
  getFirstInView,
  LABEL_HEIGHT,
  LANE_START,
  layOutRun,
} from './run-layout.ts';
import { createRunScene } from './run-scene.ts';
import { traceRun } from './run-trace.ts';

/** Space-time diagram of a run of a reader's protocol, with a lane for each process. */
interface Props {
  /** The state with the inputs, and the state after each move. */
  states: readonly CustomState[];
  /** Index of the state whose move is highlighted. */
  current: number;
  /** Whether the later moves are drawn too. */
  showsFuture?: boolean;
  fault: RunFault | null;
  /** Size in CSS pixels for which the labels are placed. The picture may be wider. */
  width: number;
  height: number;
}
const { states, current, showsFuture = false, fault, width, height }: Props = $props();

/** Messages that a list for screen readers names, for each receiver. */
const MAX_LISTED_MESSAGES = 4;

const trace = $derived(traceRun(states));
const first = $derived(getFirstInView(trace.moves.length, current, width));
const end = $derived(states.at(-1)!);
const blocked = $derived(
  fault === 'blocked'
    ? end.processes.flatMap(({ output, stopped }, p) => (output === null && !stopped ? p : []))
    : [],
);
const fate = $derived(end.verdict?.fate);
const layout = $derived(
  layOutRun(trace, { width, height, first, blocked, hasLoop: fate?.kind === 'loop' }),
);
const last = $derived(showsFuture ? trace.moves.length : current);
const hasWrongDecision = $derived(fault === 'decision' && last === trace.moves.length);
const crashes = $derived(
  end.processes.map(
    (_, p) => 1 + trace.moves.findIndex((move) => move.p === p && move.kind === 'crash'),
  ),
);
const toPercent = (x: number): string => `${((100 * x) / width).toFixed(2)}%`;
const scene = $derived(
  createRunScene(layout, { current, last, crashes, hasWrongDecision, toPercent }),
);
const currentMove = $derived(layout.moves.find(({ at }) => at === current));
const loop = $derived.by(() => {
  const start =
    fate?.kind === 'loop' && layout.moves.find(({ at }) => at > fate.stem && at <= last);
  return start ? { x: start.x - layout.columnWidth / 2 } : null;
});

describePicture(() => ({
  Processes: [
    ['Process', 'Input', 'State', 'Messages waiting for it'],
    ...states[current]!.processes.map(({ input, output, stopped }, p) => {
      const waiting = states[current]!.buffer.filter(({ to }) => to === p);
      const older = waiting.length - MAX_LISTED_MESSAGES;
      const texts = waiting
        .slice(-MAX_LISTED_MESSAGES)
        .map(({ from, message }) => `from p${from}: ${quoteMessage(message)}`);
      return [
        `p${p}`,
        input ?? 'not set',
        stopped ? 'crashed' : output === null ? 'undecided' : `decided ${output}`,
        [...texts, ...(older > 0 ? [`${older} older`] : [])].join('; ') || 'none',
      ];
    }),
  ],
}));
</script>

<g class="run-diagram">
  <rect class="ground" width="100%" {height} rx="4" />
  {#if loop}
    <rect
      class="loop"
      x={toPercent(loop.x)}
      y="2"
      width={toPercent(width - 2 - loop.x)}
      height={height - 4}
      rx="4"
    />
  {/if}
  {#if currentMove}
    <circle
      class="current"
      data-shared-id="current step"
      cx={toPercent(currentMove.x)}
      cy={currentMove.y}
      r={currentMove.decision === null ? 13 : DECISION_RADIUS + 3}
    />
  {/if}
  {#each states[current]!.processes as { input, stopped }, p (p)}
    <g transform="translate({LANE_START / 2 + 2} {layout.lanes[p]})">
      <Machine width={28} height={42} isSilent={stopped}>
        <text class="name" y="4.5">p{p}</text>
      </Machine>
    </g>
    <text class="input" x={LANE_START + 3} y={layout.lanes[p]! - 6}>input {input ?? '?'}</text>
  {/each}
  <SequenceDiagram {scene} />
  {#each layout.labels as { key, kind, text, frame, x, y, width } (key)}
    {#if kind === 'message' && frame <= last}
      <svg class="message" x={toPercent(x)} {y} overflow="visible">
        <rect x={-width / 2} y={-LABEL_HEIGHT / 2} {width} height={LABEL_HEIGHT} rx="9" />
        <text y="4">{text}</text>
      </svg>
    {/if}
  {/each}
  {#each layout.moves as { at, p, decision, x, y } (at)}
    {#if decision !== null && at <= last}
      <svg x={toPercent(x)} {y} overflow="visible" data-process={p} data-decision={decision}>
        {#if hasWrongDecision}<circle class="wrong" r={DECISION_RADIUS + 1} />{/if}
        <Glyph valency={decision === 0 ? 'zero' : 'one'} x={0} y={0} r={10} />
      </svg>
    {/if}
  {/each}
  {#if currentMove && current < last}
    {const x = $derived(currentMove.x + DECISION_RADIUS + 4)}
    <rect class="future" x={toPercent(x)} width={toPercent(Math.max(0, width - x))} {height} />
  {/if}
  {#if loop}<text class="repeats" x="98%" y={height - 7}>these steps repeat</text>{/if}
</g>

<style>
.run-diagram {
  --sequence-font: 13px;
}
.ground {
  fill: var(--card);
}
.future {
  fill: var(--card);
  opacity: 0.55;
}
.loop {
  fill: none;
  stroke: var(--danger);
  stroke-width: 1.5;
  stroke-dasharray: 6 4;
}
.current {
  fill: light-dark(var(--active), var(--active-wash));
  stroke: var(--active-line);
}
.wrong {
  fill: none;
  stroke: var(--danger);
  stroke-width: 2.5;
}
text {
  font-size: 13px;
  font-weight: 700;
}
.message rect {
  fill: var(--card);
  stroke: var(--edge);
}
/* A slide enlarges the text. */
:global([data-min-font]) .message rect {
  scale: 1.12 1;
}
.message text {
  fill: var(--ink);
  font: 650 12px var(--mono);
  letter-spacing: -0.05em;
  text-anchor: middle;
}
.name {
  text-anchor: middle;
}
.input {
  fill: var(--soft);
  font-size: 12px;
  font-weight: 400;
}
.repeats {
  fill: var(--danger-ink);
  text-anchor: end;
}
</style>
