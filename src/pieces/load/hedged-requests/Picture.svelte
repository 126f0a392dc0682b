<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { getStage } from '#player/stage-context.ts';
import { formatLatency } from '#topics/overload/engine/latency.ts';
import HedgeTimeline from '#topics/overload/figures/HedgeTimeline.svelte';
import { getBusyTime, getSlowest, type hedgeEngine } from './engine.ts';

const stage = getStage<typeof hedgeEngine>();
const { frame } = $derived(stage);
const { traces, now } = $derived(frame.state);
const trace = $derived(traces[0]!);
</script>

<HedgeTimeline state={frame.state} {panel} isPanelBrief />

{#snippet panel()}
  <StateTable
    rows={[
      ['Slowest response', formatLatency(getSlowest(trace, now))],
      ['Total server time', formatLatency(getBusyTime(trace, now))],
    ]}
  />
{/snippet}
