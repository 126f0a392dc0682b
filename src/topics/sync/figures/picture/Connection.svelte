<script lang="ts">
import { getCentre, getRight, type PhoneLayout, percent } from './layout.ts';

/** The wire between a phone and the server. */
interface Props {
  wire: PhoneLayout['wire'];
  isOnline: boolean;
  /** Text beside the wire; `null` leaves it out. */
  name: string | null;
}
const { wire, isOnline, name }: Props = $props();

const isUpright = $derived(wire.width === 0);
const start = $derived({ x: percent(wire.x), y: wire.y });
const end = $derived({ x: getRight(wire), y: wire.y + wire.height });
</script>

<g class={{ offline: !isOnline }}>
  <line x1={start.x} y1={start.y} x2={end.x} y2={end.y} />
  {#each isOnline ? [end, start] : [] as tip, i (i)}
    <svg {...tip} overflow="visible">
      <path class="tip" d="M-7-4 1 0-7 4z" transform="rotate({180 * i + (isUpright ? 90 : 0)})" />
    </svg>
  {/each}
  <svg x={getCentre(wire)} y={wire.y + wire.height / 2} overflow="visible">
    {#if !isOnline}<path class="cross" d="M-7-7 7 7M7-7-7 7" />{/if}
    {#if name}
      <text
        class={['note', { centred: !isUpright }]}
        x={isUpright ? 11 : 0}
        y={isUpright ? 4 : isOnline ? -9 : -14}
      >
        {name}
      </text>
    {/if}
  </svg>
</g>

<style>
line {
  stroke: var(--edge);
  stroke-width: 1.5;
}
.tip {
  fill: var(--edge);
}
.offline line {
  stroke-dasharray: 4 4;
}
.cross {
  stroke: var(--danger);
  stroke-width: 3;
  stroke-linecap: round;
}
g.offline text.note {
  fill: var(--danger-ink);
}
</style>
