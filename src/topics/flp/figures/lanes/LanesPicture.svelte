<script lang="ts">
import SequenceDiagram from '#drawing/sequence/SequenceDiagram.svelte';
import { type LaneAxes, stretch } from './lane-axes.ts';
import { layOutNotes } from './lane-notes.ts';
import { layOutLanes } from './lanes-scene.ts';
import type { LanesView } from './lanes-view.ts';

/** The lanes in one layout, with the values that the processes have and send. */
const { view, axes }: { view: LanesView; axes: LaneAxes } = $props();
</script>

<SequenceDiagram scene={layOutLanes(view, axes)} />
{#each layOutNotes(view, axes) as note, slot (slot)}
  {const { kind, lines, width, height } = $derived(note)}
  {const { x, y } = $derived(stretch(note))}
  <svg {x} {y} overflow="visible" data-note={kind} data-value={lines.at(-1)!.at(-1)}>
    {#if kind === 'value'}
      <circle r={width / 2} />
      <text dy="0.36em">{lines[0]}</text>
    {:else if kind === 'state'}
      {const [across, down] = $derived(axes.layout === 'wide' ? [24, 24] : [width, height])}
      <rect x={-across / 2} y={-down / 2} width={across} height={down} rx="4" />
      <text dy="0.36em">{axes.layout === 'wide' ? lines[1] : lines.join(' ')}</text>
      {#if axes.layout === 'wide'}<text class="reason" y={note.p === 2 ? 26 : -17}>
          {lines[0]}
        </text>{/if}
    {:else}
      <g class={['effect', { 'in-cycle': view.cycle }]}>
        <!-- Arrows cross the notes of the middle lane. -->
        {#if note.p === 1}<rect x={-width / 2} y={-height / 2} {width} {height} rx="4" />{/if}
        {#if lines[1]}<text class="reason" dy="-0.2em">{lines[0]}</text>{/if}
        <text dy={lines[1] ? '0.92em' : '0.36em'}>{lines.at(-1)}</text>
      </g>
    {/if}
  </svg>
{/each}

<style>
[data-value='0'] {
  --value-wash: var(--a-wash);
  --value-ink: var(--a-ink);
}
[data-value='1'] {
  --value-wash: var(--b-wash);
  --value-ink: var(--b-ink);
}
circle {
  fill: var(--card);
  stroke: var(--ink);
}
rect {
  fill: var(--value-wash, var(--card));
  stroke: var(--value-ink, var(--ink));
  stroke-width: 1.5;
}
text {
  fill: var(--value-ink, var(--ink));
  font-size: 12px;
  font-weight: 700;
  text-anchor: middle;
}
.effect {
  --ground: var(--card);
  stroke: var(--ground);
  stroke-width: 4;
  stroke-linejoin: round;
  paint-order: stroke;
}
.in-cycle {
  --ground: var(--c-wash);
}
.effect rect {
  fill: var(--ground);
  stroke: none;
  opacity: 0.7;
}
.reason {
  fill: var(--ink);
  font-weight: 400;
}
/* Here the picture is narrower than the width for which its notes were placed. */
@container (660px <= width < 720px) {
  text {
    letter-spacing: -0.04em;
  }
}
</style>
