<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import { isLeading, type ServerView } from './cluster-view.ts';
import { getTermStyle } from './term-colour.ts';

/** A server inside the arc of its election timer, centred on the origin. */
interface Props {
  server: ServerView;
  index: number;
  isActing: boolean;
  /** Simulated time by which the step's motion is behind `server`; negative when it is ahead. */
  lagMs: number;
}
const { server, index, isActing, lagMs }: Props = $props();
const RADIUS = 23;
const CIRCUMFERENCE = 2 * Math.PI * RADIUS;
const isLeader = $derived(isLeading(server));
const isCrashed = $derived(server.role === 'Crashed');
const { timer } = $derived(server);
const remaining = $derived(timer ? Math.max(0, timer.ms + lagMs) / timer.fullMs : 0);
</script>

<g class="sized" style={getTermStyle(server.term)}>
  <circle
    class={['disc', { acting: isActing, leader: isLeader, crashed: isCrashed }]}
    r={RADIUS}
    data-shared-id="server {index}"
  />
  {#if timer}
    <circle
      class="timer"
      r={RADIUS}
      transform="rotate(-90)"
      stroke-dasharray="{(remaining * CIRCUMFERENCE).toFixed(1)} 200"
    />
  {/if}

  <Machine width={22} height={30} {isLeader} isSilent={isCrashed}>
    <text y="5.5">{server.name}</text>
  </Machine>
</g>

<style>
.sized {
  scale: var(--server-scale);
}
circle {
  stroke-width: 4;
}
.disc {
  fill: var(--card);
  stroke: var(--rule);
}
.leader {
  stroke: var(--term);
  stroke-width: 2.5;
}
.acting {
  fill: light-dark(var(--active), color-mix(in oklab, var(--active) 55%, var(--card)));
}
.crashed {
  fill: var(--well);
  stroke: var(--well);
}
.timer {
  fill: none;
  stroke: var(--ink);
}
text {
  font-size: 12px;
  font-weight: 700;
  text-anchor: middle;
}
</style>
