<script lang="ts">
import Block from '#drawing/Block.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import Moves from '../../kit/Moves.svelte';
import { getPickedZone } from './clash.ts';
import { getConflict, getPicked, getValue, type historyEngine } from './engine.ts';
import { describeCall, formatCall, type Zone } from './history.ts';

/** One lane of calls for each client. Below them the value, or the stretches that conflict. */
const { frame, scenario, controller }: StageProps<typeof historyEngine> = $props();
const { history, pins, picks, claim, isRefuted, game } = $derived(frame.state);
const { names } = $derived(history);

/** Time by which a bar extends beyond each end, so that a short call has room for its label. */
const MARGIN = 0.35;
const COLOURS = 'abcde';
const LANE = { top: 20, pitch: 52, height: 28, left: 0.12 };
/** Index of the call whose start can be dragged: Cleo's, in the opening history. */
const DRAGGED = 2;
const isDraggable = $derived(
  controller?.configure && /^linearizable(-sooner)?$/.test(scenario.id) && history.calls[DRAGGED],
);
let draggedFrom = $derived(frame && history.calls[DRAGGED]?.from);
const calls = $derived(
  history.calls.map((call, i) => (i === DRAGGED ? { ...call, from: draggedFrom! } : call)),
);

const end = $derived(Math.max(...calls.map(({ to }) => to)));
const getShare = (duration: number) => ((1 - LANE.left) * duration) / (end + 2 * MARGIN);
const getX = (time: number) => LANE.left + getShare(Math.max(0, time + MARGIN));
const getY = (client: number) => LANE.top + LANE.pitch * client;
const getSpan = (from: number, to: number) => ({
  x: toPercent(getX(from)),
  width: toPercent(getX(to) - getX(from)),
});

/** Times of the points: the later of a call's start and the point before, slightly staggered. */
const pinTimes = $derived.by(() => {
  const starts = pins.map((_, i) => Math.max(...pins.slice(0, i + 1).map((k) => calls[k]!.from)));
  const step = (1.6 * MARGIN) / Math.max(3, names.length);
  return starts.map((start, i) => start - MARGIN + step * (1 + i - starts.indexOf(start)));
});

const toStretch = ({ value, first: { to }, last: { from, client } }: Zone) => ({
  from: Math.min(to + MARGIN, from - MARGIN),
  to: Math.max(to + MARGIN, from - MARGIN),
  text: to < from ? `${value} must stay till ${names[client]} asks` : `${value} is in here`,
});
const stretches = $derived.by(() => {
  const [picked] = getPicked(frame.state);
  if (picked && !isRefuted) return [toStretch(getPickedZone(history, picked))];
  if (!isRefuted) {
    const from = pinTimes[pins.findLastIndex((pin) => calls[pin]!.written !== null)];
    return from === undefined
      ? [{ from: -MARGIN, to: pinTimes.at(-1) ?? 0, text: `it starts as ${history.initial}` }]
      : [{ from, to: end + MARGIN, text: `the value is ${getValue(frame.state)}` }];
  }
  const conflict = getConflict(frame.state);
  if (!conflict) return [];
  if ('read' in conflict) {
    const { from, to, expected } = conflict.read;
    return [{ from: from - MARGIN, to: to + MARGIN, text: `${expected} is not written yet` }];
  }
  return conflict.zones.map(toStretch);
});

let overlayElement = $state<HTMLElement>();
// A move can disable the button that made it. The keyboard then continues at the calls.
$effect(() => {
  if (frame && game === 'daily' && document.activeElement?.matches('.moves :disabled'))
    overlayElement?.querySelector('button')?.focus({ preventScroll: true });
});
function pressCall(call: number) {
  if (picks.includes(call)) controller?.act({ type: 'unpin' });
  else controller?.act({ type: claim === false ? 'pick' : 'pin', call });
}

const actions = $derived([
  [{ type: 'answer', isYes: true }, 'Yes'],
  [{ type: 'answer', isYes: false }, 'No'],
  [
    { type: game === 'quiz' ? 'next' : 'unpin' },
    game === 'quiz' ? 'Next history' : 'Take one back',
  ],
] as const);
</script>

{#snippet answers()}<Moves {frame} {scenario} {controller} {actions} />{/snippet}

{#snippet legend()}
  <Legend
    colours={[
      ['calm', 'the register’s value'],
      ['danger', 'conflict'],
    ]}
  >
    {#each [['write', 7], ['read', 2]] as const as [meaning, rx] (meaning)}
      <LegendItem {meaning} width={28}>
        <rect x="-13" y="-7" width="26" height="14" {rx} fill="var(--card)" stroke="var(--edge)" />
      </LegendItem>
    {/each}
    <LegendItem meaning="linearization point"><circle r="7" /></LegendItem>
  </Legend>
{/snippet}

<Stage
  label="{calls.map((call) => describeCall(history, call)).join('; ')}. {scenario.engine.caption(
    frame.state,
    frame.events,
  )}"
  height={getY(names.length) + 52}
  panel={game && answers}
  legend={game ? undefined : legend}
>
  {#snippet picture()}
    {#each names as name, client (client)}
      {@const y = getY(client) + LANE.height / 2}
      <text class="lane" y={y + 5}>{name}</text>
      <line class="rule" x1={toPercent(LANE.left)} x2="100%" y1={y} y2={y} />
    {/each}
    {#each calls as call, i (i)}
      {@const colour = COLOURS[call.client]}
      <rect
        class="call"
        class:picked={picks.includes(i)}
        data-shared-id="call {i}"
        {...getSpan(call.from - MARGIN, call.to + MARGIN)}
        y={getY(call.client)}
        height={LANE.height}
        rx={call.written === null ? 3 : 14}
        fill="var(--{colour}-wash)"
        stroke="var(--{colour})"
      />
    {/each}
    {#each pins as pin, i (pin)}
      <SharedElement
        name="point {pin}"
        x={toPercent(getX(pinTimes[i]!))}
        y={getY(calls[pin]!.client)}
      >
        <line class="needle" y2={LANE.height} />
        <circle cy="-9" r="10" />
        <text class="label centred number" y="-4">{i + 1}</text>
      </SharedElement>
    {/each}
    {#each calls as call, i (i)}
      {@const [verb, values] = formatCall(call).split(/ (.*)/)}
      <SharedElement
        name="label {i}"
        x={toPercent(getX((call.from + call.to) / 2))}
        y={getY(call.client) + 19}
      >
        <text
          class="label centred haloed"
          stroke="var(--{COLOURS[call.client]}-wash)"
          class:tight={getShare(call.to - call.from + 2 * MARGIN) < 0.15}
        >
          {verb![0]}<tspan>{verb!.slice(1)}</tspan>&nbsp;{values}
        </text>
      </SharedElement>
    {/each}
    {#each stretches as { from, to, text }, i (i)}
      {@const y = getY(names.length) - 10 + 32 * i}
      {@const isRight = getX(from) > 0.5}
      <Block
        name="stretch {i}"
        {...getSpan(from, to)}
        {y}
        height={7}
        tone={isRefuted && i === stretches.length - 1 ? 'danger' : 'calm'}
      />
      <SharedElement name="stretch label {i}" x={toPercent(getX(isRight ? to : from))} y={y + 25}>
        <text class="label" text-anchor={isRight ? 'end' : 'start'}>{text}</text>
      </SharedElement>
    {/each}
  {/snippet}
  {#snippet overlay()}
    <div bind:this={overlayElement}>
      {#each controller && game !== 'quiz' ? calls : [] as call, i (i)}
        {@const { x, width } = getSpan(call.from - MARGIN, call.to + MARGIN)}
        <button
          type="button"
          aria-label="{claim === false ? 'Clash' : 'Next point'}: {describeCall(history, call)}"
          aria-pressed={claim === false ? picks.includes(i) : undefined}
          style="left:{x};width:{width};top:{getY(call.client) - 8}px;height:44px"
          onclick={() => pressCall(i)}
        ></button>
      {/each}
      {#if isDraggable}
        {@const { to, client } = calls[DRAGGED]!}
        <input
          type="range"
          aria-label="When Cleo asks"
          min="0"
          max={to - 1}
          bind:value={draggedFrom}
          onchange={() => controller?.configure?.({ history: { ...history, calls } })}
          style="left:calc({toPercent(getX(-MARGIN))} - 30px);width:calc({toPercent(
            getShare(to - 1),
          )} + 28px);top:{getY(client) - 8}px"
        />
      {/if}
    </div>
  {/snippet}
</Stage>

<style>
.call,
.needle {
  stroke-width: 2;
}
.needle,
.picked {
  stroke: var(--ink);
}
.picked {
  stroke-width: 5;
}
circle {
  fill: var(--active);
  stroke: var(--active-line);
}
.centred {
  font-weight: 700;
  text-anchor: middle;
}
.haloed {
  paint-order: stroke;
  stroke-width: 4;
}
.number {
  fill: var(--on-active);
}
@container (width < 560px) {
  .tight tspan {
    display: none;
  }
}
/* Only the thumb is drawn and takes presses, as a handle left of the bar. */
input {
  --handle: conic-gradient(from 55deg at 0 50%, var(--accent) 70deg, transparent 0) 100% 50% / 18px
    26px no-repeat;
  position: absolute;
  height: 44px;
  margin: 0;
  padding: 0;
  border: 0;
  background: none;
  appearance: none;
  pointer-events: none;
}
input::-webkit-slider-thumb {
  width: 28px;
  height: 44px;
  background: var(--handle);
  appearance: none;
  cursor: ew-resize;
  pointer-events: auto;
}
input::-moz-range-thumb {
  width: 28px;
  height: 44px;
  border: 0;
  background: var(--handle);
  cursor: ew-resize;
  pointer-events: auto;
}
</style>
