<script lang="ts">
import type { WorkerAttempt } from './backoff/model.ts';
import type { Attempt } from './model.ts';

/** One worker's heartbeats and its result, as arrows from its lane to the queue's lane. */
interface Props {
  attempt: Attempt | WorkerAttempt;
  now: number;
  /** Heights of the worker's and the queue's lane edges. */
  from: number;
  to: number;
  getX: (time: number) => string;
  /** Tests whether a heartbeat at this time is lost before it reaches the queue. */
  isLost?: (time: number) => boolean;
}
const { attempt, now, from, to, getX, isLost = () => false }: Props = $props();

const barb = $derived(Math.sign(from - to) * 6);
const hasResult = $derived(attempt.outcome !== 'crashed' && attempt.outcome !== 'exited');

function getPath(at: number, isAccepted: boolean) {
  if (isAccepted) return `M0 ${from}V${to}m-3.5 ${barb}L0 ${to}l3.5 ${barb}`;
  return `M0 ${from}V${isLost(at) ? from + 13 : to - 5}m-4-4 8 8m0-8-8 8`;
}
</script>

{#each attempt.heartbeats.filter(({ at }) => at <= now) as { at, isAccepted } (at)}
  <svg x={getX(at)} overflow="visible">
    <path
      class={{ failed: !isAccepted, result: hasResult && at === attempt.end }}
      d={getPath(at, isAccepted)}
    />
  </svg>
{/each}

<style>
path {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.5;
}
.failed {
  stroke: var(--danger-ink);
}
.result {
  stroke-width: 3.5;
}
</style>
