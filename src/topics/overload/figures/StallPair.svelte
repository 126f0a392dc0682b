<script lang="ts">
import Slider from '#drawing/controls/Slider.svelte';
import Switch from '#drawing/controls/Switch.svelte';
import { getStage } from '#player/stage-context.ts';
import { formatSeconds } from '../engine/presets.ts';
import { MAX_STOP_MS, type StopsConfig, type stopsEngine, TRY_COUNTS } from '../scenarios/stop.ts';
import ServerPair from './ServerPair.svelte';
import SettingsRow from './SettingsRow.svelte';

const stage = getStage<typeof stopsEngine>();
const { frame, controller } = $derived(stage);
const { config } = $derived(frame.state);

function rerun(change: Partial<StopsConfig>): void {
  controller?.configure?.({ ...config, ...change }, { pace: 'through' });
}
</script>

<ServerPair
  state={frame.state}
  titles={config.stops.map((ms) => `${formatSeconds(ms)} stall`)}
  settings={controller && settings}
/>

{#snippet settings()}
  <SettingsRow>
    {#each ['A', 'B'] as name, lane (name)}
      <Slider
        label="Stall of server {name}"
        min={100}
        max={MAX_STOP_MS}
        step={100}
        value={config.stops[lane]!}
        format={formatSeconds}
        onchange={(ms) => rerun({ stops: config.stops.with(lane, ms) as StopsConfig['stops'] })}
      />
    {/each}
    <Switch
      label="Attempts per request"
      options={TRY_COUNTS.map((tries) => [tries, String(tries)] as const)}
      value={config.tries}
      onchange={(tries) => rerun({ tries })}
    />
  </SettingsRow>
{/snippet}
