<script lang="ts">
import { getTxnColour } from '../picture/layout.ts';

/** A doctor, or the outline of one who is off call. The origin is at the top of the head. */
interface Props {
  /** Index of the doctor, who has the colour of that transaction. */
  index: number;
  isOnCall: boolean;
  /** Height in CSS pixels. */
  height: number;
}
const { index, isOnCall, height }: Props = $props();
</script>

<g
  class={{ off: !isOnCall }}
  transform="scale({height / 60})"
  style:--own={getTxnColour(index)}
  style:--line-width={90 / height}
>
  <circle class="body" cy="13.5" r="13" />
  <path class="body" d="M-22 60V47c0-12 9-18 22-18s22 6 22 18v13z" />
  {#if isOnCall}
    <path class="face" d="M-4.5 10v3M4.5 10v3M-5 18q5 4.5 10 0" />
    <path class="cross" d="M-2.5 38h5v5h5v5h-5v5h-5v-5h-5v-5h5z" />
  {/if}
</g>

<style>
.body,
.face {
  fill: none;
  stroke: var(--own);
  stroke-width: var(--line-width);
}
.body {
  fill: color-mix(in oklab, var(--own) 24%, var(--card));
}
.face {
  stroke-linecap: round;
}
.cross {
  fill: var(--own);
}
.off .body {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 2.5;
}
</style>
