<script lang="ts">
import Switch from '#drawing/Switch.svelte';
import { getStage } from '#player/stage-context.ts';
import { formatLatency } from '#topics/overload/engine/latency.ts';
import HedgeTimeline from '#topics/overload/figures/HedgeTimeline.svelte';
import StateTable from '../../kit/StateTable.svelte';
import { getBusyTime, getSlowest, type HedgeConfig, type hedgeEngine } from './engine.ts';

const stage = getStage<typeof hedgeEngine>();
const { frame, controller } = $derived(stage);
const { traces, now, config } = $derived(frame.state);
const trace = $derived(traces[0]!);

const HEDGING = [
  ['off', 'off'],
  ['on', 'on'],
  ['cancel', 'on, and cancel'],
] as const;
const CAUSES = [
  ['server', 'slow server'],
  ['request', 'expensive request'],
] as const;

const configure = (change: Partial<HedgeConfig>) =>
  controller?.configure?.({ ...config, ...change }, { pace: 'through' });
</script>

<HedgeTimeline state={frame.state} {panel} isPanelBrief />

{#snippet panel()}
  <div class="by-hand">
    <Switch
      label="Hedging"
      options={HEDGING}
      value={config.hedging}
      onchange={(hedging) => configure({ hedging })}
    />
    <Switch
      label="Cause of B’s delay"
      options={CAUSES}
      value={config.cause}
      onchange={(cause) => configure({ cause })}
    />
  </div>
  <StateTable
    rows={[
      ['Slowest response', formatLatency(getSlowest(trace, now))],
      ['Total server time', formatLatency(getBusyTime(trace, now))],
    ]}
  />
{/snippet}

<style>
div {
  display: grid;
  gap: 4px;
  margin-bottom: 6px;
}
</style>
