<script lang="ts">
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import type { PlacedMessage } from './place-messages.ts';
import { getAngle, getPointOn, type Ring, type Segment, toLine } from './ring.ts';
import { getTermToken } from './term-colour.ts';

/** The link of a message: solid behind the message, and dotted up to its receiver. */
interface Props {
  ring: Ring;
  placed: PlacedMessage;
}
const { ring, placed }: Props = $props();
const { from, to, term, tone, obstacle, hasArrived } = $derived(placed.message);
const link: Segment = $derived([ring.seats[from]!, ring.seats[to]!]);
const line = $derived(toLine(link));
const fraction = $derived(hasArrived ? 1 : placed.fraction);
const getFraction = interpolate(() => fraction);
const travelled = $derived(toLine([link[0], getPointOn(link, getFraction())]));
</script>

<g
  class={{ blocked: obstacle }}
  style:color="var(--{tone === 'refusal' ? 'danger' : getTermToken(term)})"
>
  <line class="ahead" x1={line.x1} y1={line.y1} x2={line.x2} y2={line.y2} />
  <line x1={line.x1} y1={line.y1} x2={travelled.x2} y2={travelled.y2} />
  <svg x={line.x2} y={line.y2} overflow="visible">
    <path d="M-26 0l-8-4.5v9z" transform="rotate({getAngle(ring, link)})" />
  </svg>
</g>

<style>
line {
  stroke: currentColor;
  stroke-width: 2.2;
}
.ahead {
  stroke-dasharray: 2 4;
}
path {
  scale: var(--server-scale);
  fill: currentColor;
}
.blocked line {
  stroke-width: 1.2;
}
.blocked :is(.ahead, path) {
  opacity: 0;
}
</style>
