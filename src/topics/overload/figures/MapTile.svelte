<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { MAP_POLICIES } from '../engine/map.ts';
import { formatSeconds } from '../engine/presets.ts';
import { MAP_VIEWS, mapScenario, type tileEngine } from '../scenarios/map.ts';
import ChartedServer from './ChartedServer.svelte';
import ChartLegend from './service/ChartLegend.svelte';

const { height }: { height: number } = $props();
const stage = getStage<typeof tileEngine>();
const { frame, controller } = $derived(stage);
const { traces, config, now } = $derived(frame.state);
const mapFrame = $derived(MAP_VIEWS.findIndex(({ policy }) => policy === config.policy));
const HEADER_PX = 50;
</script>

<Stage {height}>
  {#snippet picture()}
    <text class="strong" y="28">{MAP_POLICIES[config.policy].label}</text>
    <ChartedServer
      trace={traces[0]!}
      {now}
      title="{formatSeconds(config.stop)} stall at {config.load}% utilization"
      y={HEADER_PX}
      height={height - HEADER_PX}
    />
  {/snippet}
  {#snippet overlay()}
    {#if controller}
      <header>
        <Button onclick={() => controller.open(mapScenario, [], mapFrame)}>Back to the map</Button>
      </header>
    {/if}
  {/snippet}
  {#snippet legend()}<ChartLegend />{/snippet}
</Stage>

<style>
header {
  position: absolute;
  top: 0;
  right: 0;
}
</style>
