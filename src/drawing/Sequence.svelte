<script lang="ts">
import Machine from './Machine.svelte';
import { toPercent } from './percent.ts';
import type { SequenceDiagram } from './sequence-diagram.ts';
import { connect, type Locate, layOutAcross, layOutDown } from './sequence-layout.ts';

/**
 * Sequence diagram of two to five lanes. Time runs to the right, and downwards in a stage under
 * 560 px. Both layouts are rendered, and a container query shows one.
 */
interface Props extends SequenceDiagram {
  /** Height of the picture, in CSS pixels. */
  height: number;
}
const {
  lanes,
  messages,
  spans = [],
  notes = [],
  phases = [],
  duration,
  now,
  height,
}: Props = $props();
const id = $props.id();

const extent = $derived({ laneCount: lanes.length, duration, height });
const across = $derived(layOutAcross(extent));
const down = $derived(layOutDown(extent));
const periods = $derived(
  phases.map((phase, i) => ({ ...phase, end: phases[i + 1]?.start ?? duration })),
);
/** End of each lifeline. */
const ends = $derived(lanes.map(({ crash }) => crash?.at ?? duration));

/** Returns the anchor that keeps a text above a horizontal lifeline inside the picture. */
function getAnchor(time: number): string {
  if (time < 0.05 * duration) return 'start';
  return time > 0.95 * duration ? 'end' : 'middle';
}
</script>

{#snippet diagram(locate: Locate, isAcross: boolean)}
  {#each ends as end, lane (lane)}
    <line class="lifeline" {...connect(locate(lane, 0), locate(lane, end))} />
  {/each}
  {#each spans.filter(({ start }) => start < now) as { lane, start, end = now }, i (i)}
    {@const line = connect(locate(lane, start), locate(lane, Math.min(end, now)))}
    <line class="span outline" {...line} />
    <line class="span" {...line} />
  {/each}
  {#if now < duration}
    <line class="now" {...connect(locate(-0.2, now), locate(lanes.length - 0.7, now))} />
  {/if}
  {#each messages as { from, to, sentAt, receivedAt, label }, i (i)}
    {@const share = Math.min(1, (now - sentAt) / (receivedAt - sentAt))}
    {@const start = locate(from, sentAt)}
    <line
      class="message"
      class:undelivered={share < 1}
      marker-end="url(#{id}-{share < 1 ? 'undelivered' : 'delivered'})"
      {...connect(start, locate(to, receivedAt))}
    />
    {#if share > 0 && share < 1}
      <line class="message" {...connect(start, locate(from + share * (to - from), now))} />
    {/if}
    {#if label}
      <text
        class="note"
        dy="4"
        text-anchor="middle"
        {...locate((from + to) / 2, (sentAt + receivedAt) / 2)}
      >
        {label}
      </text>
    {/if}
  {/each}
  {#each notes as { lane, at, text, isFailure }, i (i)}
    <text
      class="note"
      class:undelivered={at > now}
      class:failure={isFailure}
      dx={isAcross ? 0 : -8}
      dy={isAcross ? -11 : at > 0.95 * duration ? -3 : 5}
      text-anchor={isAcross ? getAnchor(at) : 'end'}
      {...locate(lane, at)}
    >
      {text}
    </text>
  {/each}
  {#each lanes as { crash }, lane (lane)}
    {#if crash}
      <svg {...locate(lane, crash.at)} overflow="visible">
        <path class="crash" d="M-7-7L7 7M7-7L-7 7" />
        {#if isAcross}<text class="note failure" x="14" y="5">crashed {crash.detail}</text>
        {:else}<text class="note failure" y="22" text-anchor="middle">crashed</text>{/if}
      </svg>
    {/if}
  {/each}
{/snippet}

{#each ['delivered', 'undelivered'] as kind (kind)}
  <marker
    id="{id}-{kind}"
    class={kind}
    viewBox="-8 -4 8 8"
    markerWidth="8"
    markerHeight="8"
    markerUnits="userSpaceOnUse"
    orient="auto"
  >
    <path d="M0 0L-8-3.5v7z" />
  </marker>
{/each}

<g class="across">
  {#each periods as { start, end, name, detail } (name)}
    {@const { x } = across(0, start)}
    {@const width = toPercent((parseFloat(across(0, end).x) - parseFloat(x)) / 100)}
    <!-- The nested viewport clips a name that is longer than its phase. -->
    <svg {x} y="4" {width} height="24">
      <rect class="well" x={start > 0 ? 4 : 0} width="100%" height="24" rx="3" />
      <text class="phase" x="12" y="17">{detail ? `${name}: ${detail}` : name}</text>
    </svg>
  {/each}
  {#each lanes as { name, role, crash }, lane (name)}
    <svg {...across(lane, 0)} overflow="visible">
      <g transform="translate(-28 0)">
        <Machine width={34} isHeadOnly isSilent={crash !== undefined} gaze={[0.8, 0]} />
      </g>
      {#if role}<text class="small" x="-53" y="-4" text-anchor="end">{role}</text>{/if}
      <text class="name" x="-53" y={role ? 13 : 5} text-anchor="end">{name}</text>
    </svg>
  {/each}
  {@render diagram(across, true)}
</g>

<g class="down">
  {#each periods as { start, end, name } (name)}
    {@const [top, bottom] = [down(0, start).y, down(0, end).y]}
    {#if start > 0}<line class="rule" x2="100%" y1={top} y2={top} />{/if}
    <text
      class="small"
      transform="translate(12 {(top + bottom) / 2}) rotate(-90)"
      text-anchor="middle"
    >
      {name}
    </text>
  {/each}
  {#each lanes as { name, crash }, lane (name)}
    <svg x={down(lane, 0).x} overflow="visible">
      <text class="name" y="14" text-anchor="middle">{name}</text>
      <g transform="translate(0 34)">
        <Machine width={26} isHeadOnly isSilent={crash !== undefined} gaze={[0, 0.6]} />
      </g>
    </svg>
  {/each}
  {@render diagram(down, false)}
</g>

<style>
.down {
  display: none;
}
@container (max-width: 559px) {
  .across {
    display: none;
  }
  .down {
    display: inline;
  }
}
.name,
.phase,
.note {
  font-size: 13.5px;
  font-weight: 700;
}
.lifeline {
  stroke: var(--edge);
  stroke-width: 1.5;
}
.span {
  stroke: var(--active);
  stroke-width: 10;
}
.span.outline {
  stroke: var(--active-line);
  stroke-width: 12;
}
.now {
  stroke: var(--accent);
  stroke-width: 2;
}
.crash {
  stroke: var(--danger);
  stroke-width: 3;
  stroke-linecap: round;
}
.message {
  stroke: var(--ink);
  stroke-width: 1.6;
}
.message.undelivered {
  stroke: var(--edge);
  stroke-width: 1.2;
  stroke-dasharray: 4 3;
}
marker {
  fill: var(--ink);
}
marker.undelivered {
  fill: var(--edge);
}
/* The halo keeps a note legible where a line crosses it. */
.note {
  font-family: var(--mono);
  letter-spacing: -0.03em;
  paint-order: stroke;
  stroke: var(--board);
  stroke-width: 4;
}
.note.undelivered {
  fill: var(--soft);
  font-weight: 400;
}
.note.failure {
  fill: var(--danger-ink);
  font-family: inherit;
  letter-spacing: 0;
}
</style>
