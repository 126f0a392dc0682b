<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import Thumbnail from '#drawing/thumbnail/Thumbnail.svelte';
import Value from '#drawing/Value.svelte';

/** Two of three acceptors have chosen green, and a promise carries it to the next proposer. */
const ROWS = [26, 58, 90];
</script>

<Thumbnail>
  <rect class="ground" x="5" y="6" width="96" height="104" rx="5" />
  <path class="grid" d="M11 42h60M11 74h60M71 10v96" />
  {#each ROWS as y, member (member)}
    <path class="track" d="M106 {y}h60" />
    <g transform="translate(86 {y})"><Machine width={20} isHeadOnly gaze={[0.8, 0]} /></g>
    <rect class="promise" x={member === 0 ? 9 : 38} y={y - 14} width="5" height="28" rx="2" />
    {#if member < 2}
      <circle cx="26" cy={y} r="12" />
      <g transform="translate(26 {y - 1})"><Value colour="green" size={14} text="" /></g>
    {/if}
  {/each}
  <path class="message" d="M112 45h42l12 13-12 13h-42z" />
  <g transform="translate(136 57)"><Value colour="green" size={17} text="" /></g>
  <path class="waiting" d="M150 80h-34l-10 10 10 10h34z" />
  <g transform="translate(182 62)"><Machine width={24} isHeadOnly isLeader gaze={[-0.8, 0]} /></g>
  <text x="100" y="131">two of three nodes agree</text>
</Thumbnail>

<style>
.ground,
.waiting,
.message {
  fill: var(--card);
  stroke: var(--ink);
  stroke-width: 1.5;
  stroke-linejoin: round;
}
.message {
  fill: var(--active);
}
.grid,
.track {
  stroke: var(--rule);
}
.track {
  stroke-width: 3;
}
.promise {
  fill: var(--wall);
}
circle {
  fill: none;
  stroke: var(--fresh);
  stroke-width: 2;
}
</style>
