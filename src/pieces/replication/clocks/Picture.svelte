<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import Moves from '../../kit/Moves.svelte';
import { type clockEngine, findPath, MAX_EVENTS, NAMES } from './piece.ts';

/** One lane for each machine. An event shows its Lamport timestamp, and its vector beneath. */
const { frame, scenario, controller }: StageProps<typeof clockEngine> = $props();
const { events, inTransit, compared } = $derived(frame.state);
const path = $derived((compared && findPath(events, ...compared)) ?? []);

const getX = (index: number) => toPercent(0.12 + (0.88 * (index + 0.5)) / MAX_EVENTS);
const getY = (machine: number) => 26 + 68 * machine;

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
  ...NAMES.map((name, machine) => [{ type: 'do', machine }, `${name} acts`] as const),
  ...NAMES.map(
    (_, machine) => [{ type: 'send', machine, to: (machine + 1) % NAMES.length }] as const,
  ),
  ...NAMES.map((_, machine) => [{ type: 'receive', machine }] as const),
];
</script>

<Stage height={204} isPanelBrief>
  {#snippet picture()}
    <marker
      id="clock-arrow"
      viewBox="0 -4 8 8"
      refX="18"
      markerWidth="12"
      markerHeight="12"
      markerUnits="userSpaceOnUse"
      orient="auto"
    >
      <path d="M0-4L8 0 0 4z" />
    </marker>
    {#each NAMES as name, machine (name)}
      <text class="lane" y={getY(machine) + 5}>{name}</text>
      <line class="rule" x1="13%" x2="100%" y1={getY(machine)} y2={getY(machine)} />
    {/each}
    {#each events as { machine, causes }, i (i)}
      {#each new Set(causes) as cause (cause)}
        <line
          class="cause"
          class:lit={path.includes(cause) && path[path.indexOf(cause) + 1] === i}
          data-shared-id="cause {cause} {i}"
          x1={getX(cause)}
          y1={getY(events[cause]!.machine)}
          x2={getX(i)}
          y2={getY(machine)}
          marker-end="url(#clock-arrow)"
        />
      {/each}
    {/each}
    {#each events as { machine, lamport, vector, to = 0 }, i (i)}
      <SharedElement name="event {i}" x={getX(i)} y={getY(machine)}>
        {#if inTransit.includes(i)}<path
            class="wire"
            d="M0 0L24 {Math.sign(to - machine) * 34}"
          />{/if}
        <circle class:marked={pressed === null ? compared?.includes(i) : pressed === i} r="15" />
        <text class="strong number" y="6">{lamport}</text>
        <text class="small vector" y="32">{vector.join('·')}</text>
      </SharedElement>
    {/each}
  {/snippet}
  {#snippet overlay()}
    <div>
      {#each controller && scenario.labels.far ? events : [] as { machine, lamport }, i (i)}
        <button
          type="button"
          aria-label="Compare {NAMES[machine]}’s {lamport}"
          aria-pressed={pressed === i}
          style="left:calc({getX(i)} - 15px);top:{getY(machine) - 22}px;width:30px;height:44px"
          onclick={() => press(i)}
        ></button>
      {/each}
    </div>
  {/snippet}
  {#snippet panel()}<Moves {frame} {scenario} {controller} {actions} />{/snippet}
  {#snippet legend()}
    <Legend>
      <LegendItem meaning="event, with its Lamport timestamp"><circle r="8" /></LegendItem>
      <LegendItem meaning="message or next step">
        <path class="cause" fill="none" d="M-9 0H8m-5-4l5 4-5 4" />
      </LegendItem>
      <li>2·1·0: vector clock, as Ann · Ben · Cleo</li>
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
.lit {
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
  stroke: var(--board);
  stroke-width: 5;
}
.number,
.vector {
  text-anchor: middle;
}
</style>
