<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import { formatLatency } from '../engine/latency.ts';
import { getContents } from '../engine/measure.ts';
import { isOverloaded } from '../engine/overload-signal.ts';
import { DELAY_TARGET, QUEUE_POLICIES, type queueDelayEngine } from '../scenarios/queue-delay.ts';
import ServerPair from './ServerPair.svelte';

const stage = getStage<typeof queueDelayEngine>();
const { frame } = $derived(stage);
const { label } = $derived(QUEUE_POLICIES[frame.state.config.policy]);
</script>

<ServerPair state={frame.state} titles={['FIFO', `${label}, target ${DELAY_TARGET.target} ms`]}>
  {#snippet note(trace, now)}
    {const [oldest] = $derived(getContents(trace, now).queued)}
    <text class="small" x="100%" dx="-8" text-anchor="end">
      {#if isOverloaded(trace, now)}
        <tspan class="overloaded">overloaded,</tspan> <tspan class="wide">queue</tspan>
      {:else}
        queue
      {/if}
      delay {formatLatency(oldest ? now - oldest.sentAt : 0)}
    </text>
  {/snippet}
</ServerPair>

<style>
.overloaded {
  fill: var(--danger-ink);
  font-weight: 700;
}
@container (width < 600px) {
  .wide {
    display: none;
  }
}
</style>
