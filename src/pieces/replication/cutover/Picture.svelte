<script lang="ts">
import Switch from '#drawing/controls/Switch.svelte';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import Databases from './Databases.svelte';
import type { CutoverConfig, cutoverEngine } from './engine.ts';
import { BATCH_SIZE } from './geometry.ts';
import OneProxy from './OneProxy.svelte';
import { PROXY_NAMES, type RouteState, type routeEngine } from './routes.ts';
import TwoProxies from './TwoProxies.svelte';

/** One or two proxies, above the two databases. */
const stage = getStage<typeof cutoverEngine | typeof routeEngine>();
const { frame, previous, controller } = $derived(stage);
const now = $derived(frame.state);

const WAIT = [{ type: 'wait' }, 'Let time pass'] as const;
const ACTIONS = [
  WAIT,
  [{ type: 'pause' }, 'Pause writes'],
  [{ type: 'switch' }, 'Switch proxy'],
  [{ type: 'resume' }, 'Resume writes'],
] as const;
const PROCEDURES = [
  [true, 'pause first'],
  [false, 'switch at once'],
] as const;
const STARTS = ([0, 1, 2] as const).map((seconds) => [seconds, `${seconds} s`] as const);

const listRouteActions = ({ config }: RouteState): (readonly [object, string])[] => [
  WAIT,
  config.usesFence ? [{ type: 'fence' }, 'Raise fence'] : [{ type: 'pause' }, 'Pause A'],
  [{ type: 'switch' }, 'Change route'],
  ...PROXY_NAMES.map((name, proxy) => [{ type: 'reload', proxy }, `Reload ${name}`] as const),
];

const configure = (config: CutoverConfig) => controller?.configure?.(config);
</script>

<Stage height={316} panelWidth={350} isPanelBrief>
  {#snippet picture()}
    {#if 'proxies' in now}
      <TwoProxies {now} before={'proxies' in previous.state ? previous.state : now} />
    {:else}
      <OneProxy {now} />
    {/if}
    <Databases {now} before={previous.state} y={'proxies' in now ? 136 : 108} />
  {/snippet}
  {#snippet panel()}
    {#if 'proxies' in now}
      <Moves actions={listRouteActions(now)} />
    {:else}
      {const { config } = $derived(now)}
      <Moves actions={ACTIONS} columns={4} />
      <div class="by-hand">
        <Switch
          label="Procedure"
          options={PROCEDURES}
          value={config.pausesFirst}
          onchange={(pausesFirst) => configure({ ...config, pausesFirst })}
        />
        <Switch
          label="Start cutover at time"
          options={STARTS}
          value={config.startsAt}
          onchange={(startsAt) => configure({ ...config, startsAt })}
        />
      </div>
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', `${BATCH_SIZE} stored writes`],
        ['active', 'this step'],
        ['danger', 'lost'],
        ['accent', 'route of writes'],
      ]}
      outlines={[['dashed', 'not yet replicated']]}
    />
  {/snippet}
</Stage>

<style>
div {
  display: grid;
  gap: 4px;
  margin-top: 4px;
}
</style>
