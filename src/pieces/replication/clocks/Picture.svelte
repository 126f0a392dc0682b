<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { findPreviewFrame, PREVIEW_NOTE } from '../../kit/preview.ts';
import ClockTable from './ClockTable.svelte';
import { type clockEngine, findPath, getInputs, MAX_EVENTS, NAMES, nameEvent } from './piece.ts';

/** One lane for each node. An event shows its Lamport timestamp, and its vector beneath. */
const stage = getStage<typeof clockEngine>();
const { frame, scenario, controller } = $derived(stage);
const { events, inTransit, compared } = $derived(frame.state);
const path = $derived((compared && findPath(events, ...compared)) ?? []);
const planned = $derived(findPreviewFrame(stage, MAX_EVENTS)?.state.events ?? []);

const toFraction = scaleLinear([0, MAX_EVENTS], [0.12, 1]);
const getX = (index: number) => toPercent(toFraction(index + 0.5));
const getY = (machine: number) => 21 + 64 * machine;

/** Index of the first of two events to compare; `null` until one is pressed in this frame. */
let pressed: number | null = $derived(frame && null);
function press(index: number) {
  if (pressed === null || pressed === index) pressed = pressed === null ? index : null;
  else
    controller?.act({
      type: 'compare',
      first: Math.min(pressed, index),
      second: Math.max(pressed, index),
    });
}

const actions = [
  ...NAMES.map((name, machine) => [{ type: 'do', machine }, `Event at ${name}`] as const),
  ...NAMES.map(
    (_, machine) => [{ type: 'send', machine, to: (machine + 1) % NAMES.length }] as const,
  ),
  ...NAMES.map((name, machine) => [{ type: 'receive', machine }, `${name} receives`] as const),
];

function describeEvent(index: number): string {
  const event = events[index]!;
  if (event.to !== undefined)
    return `sends to ${NAMES[event.to]}${inTransit.includes(index) ? ', in transit' : ''}`;
  const [, message] = getInputs(events, event);
  return message ? `receives from ${nameEvent(message)}` : 'local event';
}
describePicture(() => ({
  'Happens-before path': path.map((index) => nameEvent(events[index]!)).join(', then '),
  Events: [
    ['Node', 'Event', 'Lamport timestamp', `Vector clock (${NAMES.join(', ')})`],
    ...events.map((event, i) => [
      NAMES[event.machine],
      describeEvent(i),
      event.lamport,
      event.vector.join(', '),
    ]),
  ],
}));
</script>

<Stage height={284} isPanelBrief>
  {#snippet picture()}
    {#each ['step', 'message'] as kind (kind)}
      <marker
        id="clock-{kind}"
        class={kind}
        viewBox="0 -4 8 8"
        refX="18"
        markerWidth="12"
        markerHeight="12"
        markerUnits="userSpaceOnUse"
        orient="auto"
      >
        <path d="M0-4L8 0 0 4z" />
      </marker>
    {/each}
    {#each NAMES as name, machine (name)}
      <rect class="well" x="12%" y={getY(machine) - 20} width="88%" height="58" rx="4" />
      <svg x="5.5%" y={getY(machine)} overflow="visible">
        <Machine width={28} isHeadOnly />
        <text class="lane number" y="33">{name}</text>
      </svg>
      <line class="lifeline" x1="12%" x2="100%" y1={getY(machine)} y2={getY(machine)} />
    {/each}
    {#each planned as { machine, causes }, i (i)}
      {#each new Set(causes) as cause (cause)}
        <line
          class="planned"
          x1={getX(cause)}
          y1={getY(planned[cause]!.machine)}
          x2={getX(i)}
          y2={getY(machine)}
          marker-end="url(#clock-step)"
        />
      {/each}
    {/each}
    {#each planned as { machine }, i (i)}
      <circle class="planned" cx={getX(i)} cy={getY(machine)} r="15" />
      <text class="small number" x={getX(i)} y={getY(machine) + 5}>?</text>
    {/each}
    {#if planned.length > 0}<text class="small" x="99%" y={getY(2) + 32} text-anchor="end">
        {PREVIEW_NOTE}
      </text>{/if}
    {#each events as { machine, causes }, i (i)}
      {#each new Set(causes) as cause (cause)}
        {const kind = $derived(events[cause]!.machine === machine ? 'step' : 'message')}
        <line
          class={[
            'cause',
            kind,
            { lit: path.includes(cause) && path[path.indexOf(cause) + 1] === i },
          ]}
          data-shared-id="cause {cause} {i}"
          x1={getX(cause)}
          y1={getY(events[cause]!.machine)}
          x2={getX(i)}
          y2={getY(machine)}
          marker-end="url(#clock-{kind})"
        />
      {/each}
    {/each}
    {#each events as event, i (i)}
      {const { machine, lamport, vector, to } = $derived(event)}
      {const marked = $derived(pressed === null ? (compared ?? [events.length - 1]) : [pressed])}
      <SharedElement name="event {i}" x={getX(i)} y={getY(machine)}>
        {#if inTransit.includes(i)}<path
            class="cause message pending"
            d="M0 0L24 {Math.sign(to! - machine) * 34}"
          />{/if}
        <circle class={{ marked: marked.includes(i) }} r="15" />
        <text class="strong number" y="6">{lamport}</text>
        <text class="small vector" y="32">{vector.join('·')}</text>
        <text class="small kind" x="16" y="-8">
          {to !== undefined ? 'send' : getInputs(events, event)[1] ? 'receive' : 'local'}
        </text>
      </SharedElement>
    {/each}
    <ClockTable clocks={frame.state} top={194} />
  {/snippet}
  {#snippet overlay()}
    <div>
      {#each controller && scenario.labels.far ? events : [] as event, i (i)}
        <button
          type="button"
          aria-label="Compare {nameEvent(event)}"
          aria-pressed={pressed === i}
          style="left:calc({getX(i)} - 15px);top:{getY(event.machine) -
            22}px;width:30px;height:44px"
          onclick={() => press(i)}
        ></button>
      {/each}
    </div>
  {/snippet}
  {#snippet panel()}<Moves {actions} />{/snippet}
  {#snippet legend()}
    <Legend>
      <LegendItem meaning="event, with its Lamport timestamp"><circle r="8" /></LegendItem>
      {#each [['step', 'same node'], ['message', 'message']] as const as [kind, meaning] (kind)}
        <LegendItem {meaning}>
          <path class="cause {kind}" fill="none" d="M-9 0H8m-5-4l5 4-5 4" />
        </LegendItem>
      {/each}
      <LegendItem meaning="in transit">
        <path class="cause message pending" d="M-9 0H9" />
      </LegendItem>
      <LegendItem meaning="happens-before path"><path class="lit" d="M-9 0H9" /></LegendItem>
      <li>2·1·0 is a vector clock: Ann · Ben · Cleo</li>
    </Legend>
  {/snippet}
</Stage>

<style>
.cause {
  stroke: var(--edge);
  stroke-width: 2;
}
marker {
  fill: var(--edge);
}
.cause.message {
  stroke: var(--accent);
}
marker.message {
  fill: var(--accent);
}
.pending {
  stroke-dasharray: 3 4;
}
.planned {
  stroke: var(--edge);
  stroke-dasharray: 4 3;
}
.lifeline {
  stroke: var(--edge);
  stroke-dasharray: 1 4;
}
@container (width < 640px) {
  .kind {
    display: none;
  }
}
.lit,
.cause.lit {
  stroke: var(--active-line);
  stroke-width: 6;
}
circle {
  fill: var(--card);
  stroke: var(--ink);
}
.marked {
  fill: var(--active);
  stroke-width: 3;
}
.marked + text {
  fill: var(--on-active);
}
.vector {
  letter-spacing: 0.07em;
  paint-order: stroke;
  stroke: var(--well);
  stroke-width: 5;
}
.number,
.vector {
  text-anchor: middle;
}
</style>
