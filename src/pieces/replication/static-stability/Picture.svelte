<script lang="ts">
import Switch from '#drawing/controls/Switch.svelte';
import DataArrow from '#drawing/DataArrow.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  hasList,
  MAX_AGE_SECONDS,
  SERVER_COUNT,
  type StabilityConfig,
  type stabilityEngine,
} from './engine.ts';
import Requests from './Requests.svelte';

/** The registry and the proxy, the proxy's list above the servers, and the failures over time. */
const stage = getStage<typeof stabilityEngine>();
const { frame, controller } = $derived(stage);
const { config, isRegistryUp, healthy, listed, listAgeSeconds } = $derived(frame.state);
const isUsable = $derived(hasList(frame.state));
const listStatus = $derived.by(() => {
  if (isRegistryUp) return 'current';
  if (config.cache === 'kept') return `last known, ${listAgeSeconds} s old`;
  if (isUsable) return `expires in ${MAX_AGE_SECONDS[config.cache] - listAgeSeconds} s`;
  return config.cache === 'none' ? 'unavailable' : 'expired';
});

const ACTIONS = [
  [{ type: 'serve' }, 'Run for 30\u00a0s'],
  [{ type: 'crash' }, 'Crash a server'],
  [{ type: 'stop-registry' }, 'Stop registry'],
  [{ type: 'start-registry' }, 'Start registry'],
] as const;
const CACHES = [
  ['none', 'none'],
  ['expiring', 'for 30 s'],
  ['kept', 'keep last list'],
] as const;
const CRASHES = [
  [false, 'no'],
  [true, 'yes'],
] as const;

const configure = (change: Partial<StabilityConfig>) =>
  controller?.configure?.({ ...config, ...change });

describePicture(() => ({
  Registry: isRegistryUp ? 'up' : 'down',
  'Proxy’s list': isUsable ? `${listed} servers, ${listStatus}` : listStatus,
  'Healthy servers': `${healthy} of ${SERVER_COUNT}`,
}));
</script>

<Stage height={322} panelWidth={350} isPanelBrief>
  {#snippet picture()}
    <rect class="well" width="30%" height="84" rx="6" />
    <rect class="well" x="60%" width="40%" height="100" rx="6" />
    <rect class="well" y="92" width="100%" height="136" rx="6" />
    <text class="small" x="15%" y="16" text-anchor="middle">Control plane</text>
    <text class="small" x="80%" y="16" text-anchor="middle">Data plane</text>
    <SharedElement name="registry" x="15%" y={39}>
      <Machine width={30} isHeadOnly isSilent={!isRegistryUp} />
      <text class={['lane', { wrong: !isRegistryUp }]} y="36" text-anchor="middle">Registry</text>
    </SharedElement>
    <SharedElement name="proxy" x="80%" y={39}>
      <Machine width={30} isHeadOnly />
      <text class="lane" y="36" text-anchor="middle">Proxy</text>
    </SharedElement>
    {#if isRegistryUp}
      <DataArrow from={0.32} to={0.58} y={46} label="list of servers" />
    {:else}
      <text class="label wrong" x="45%" y="46" text-anchor="middle">registry down</text>
    {/if}

    <text class={['label', { wrong: !isUsable }]} x="2%" y="112">
      Proxy’s list of servers: {listStatus}
    </text>
    {#each { length: SERVER_COUNT }, server (server)}
      {const left = $derived(0.02 + server * 0.097)}
      {const centre = $derived(toPercent(left + 0.0435))}
      {const isListed = $derived(isUsable && server < listed)}
      {const isCrashed = $derived(server >= healthy)}
      {#if isListed}<line
          class={{ failing: isCrashed }}
          x1={centre}
          x2={centre}
          y1="150"
          y2="174"
        />{/if}
      <DataCell
        name="entry {server}"
        {left}
        width={0.087}
        y={121}
        tone={isListed ? (isCrashed ? 'lost' : 'data') : 'empty'}
        text={isListed ? server + 1 : ''}
      />
      <SharedElement name="server {server}" x={centre} y={186}>
        <Machine width={26} isHeadOnly isSilent={isCrashed} />
      </SharedElement>
    {/each}
    <text class="label" x="2%" y="220">Servers: {healthy} of {SERVER_COUNT} healthy</text>

    <Requests system={frame.state} />
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={4} />
    <div class="by-hand">
      <Switch
        label="Cache"
        options={CACHES}
        value={config.cache}
        onchange={(cache) => configure({ cache })}
      />
      <Switch
        label="A server crashes too"
        options={CRASHES}
        value={config.hasCrash}
        onchange={(hasCrash) => configure({ hasCrash })}
      />
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'listed server'],
        ['fresh', 'requests served'],
        ['danger', 'requests failed'],
      ]}
    >
      <LegendItem meaning="registry down">
        <rect x="-9" y="-2" width="18" height="4" fill="var(--ink)" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
div {
  display: grid;
  gap: 4px;
  margin-top: 8px;
}
line {
  stroke: var(--ink);
  stroke-width: 2;
}
.failing {
  stroke: var(--danger);
  stroke-dasharray: 4 3;
}
</style>
