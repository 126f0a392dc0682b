<script lang="ts">
import { formatCount } from '#core/format.ts';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Machine from '#drawing/Machine.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { describeDecision, getOtherCount, type worldEngine } from './engine.ts';
import { countExpected } from './model.ts';
import Pods from './Pods.svelte';

/** The API server at the top, the controller at the bottom, and the watch events between them. */
const stage = getStage<typeof worldEngine>();
const { frame, frames } = $derived(stage);
const world = $derived(frame.state);
const { config, server, cache, events, missed, isQueued, decision } = $derived(world);
const previous = $derived(frames[frame.index - 1]?.state ?? world);

const RULES = {
  level:
    'Level-triggered: after any event or restart, compare the desired and the cached number of pods.',
  edge: 'Edge-triggered: react to each event, for example by replacing a deleted pod. Never compare the numbers.',
  expectations:
    'Level-triggered with expectations: compare the numbers only after the controller’s own changes have reached its cache.',
};
const VISIBLE_EVENTS = 3;

const surplus = $derived(server.pods.length - server.replicas);
const shownEvents = $derived(cache ? events : missed);
const isWriting = $derived(typeof decision === 'number' && decision !== 0);
const result = $derived.by(() => {
  if (decision === null) return 'idle';
  if (decision === 'waits')
    return `waits for ${formatCount(countExpected(world), 'expected event')}`;
  const action = decision === 0 ? 'no change' : describeDecision(decision);
  if (config.controller === 'edge') return action;
  return `${cache!.replicas} desired, ${cache!.pods.length} cached: ${action}`;
});

const describeStore = ({ replicas, pods }: typeof server): string =>
  `${formatCount(replicas, 'pod')} desired; has ${pods.map((pod) => `pod ${pod}`).join(', ') || 'none'}`;
describePicture(() => ({
  'API server': describeStore(server),
  'Controller’s cache': cache ? describeStore(cache) : 'none, since the controller has crashed',
  'Controller’s decision': cache && result,
  [cache ? 'Watch events on their way' : 'Watch events missed']: shownEvents.map(
    ({ type, value }) => (type === 'scaled' ? `desired: ${value} pods` : `pod ${value} ${type}`),
  ),
}));
</script>

{#snippet party(name: string, y: number, height: number, isUp: boolean)}
  <rect class={['box', { down: !isUp }]} {y} width="100%" {height} rx="5" />
  <svg x="2.5%" y={y + 18} overflow="visible">
    <g transform="translate(11 0)"><Machine width={22} isHeadOnly isSilent={!isUp} /></g>
    <text class="name" x="29" y="6">{name}</text>
  </svg>
{/snippet}

<Stage height={366}>
  {#snippet picture()}
    {@render party('API server', 1, 106, true)}
    <text class={['heading', { wrong: surplus !== 0 }]} x="97.5%" y="24" text-anchor="end">
      {surplus === 0
        ? 'as desired'
        : `${formatCount(Math.abs(surplus), 'pod')} too ${surplus > 0 ? 'many' : 'few'}`}
    </text>
    <text class="small" x="2.5%" y="49">
      ReplicaSet “web”. Desired pods: {server.replicas}. Actual: {server.pods.length}.
    </text>
    <Pods owner="server" store={server} previous={previous.server} y={55} />

    <svg x="3%" y="111" overflow="visible"><path d="M0 0V76m-5-8 5 8 5-8" /></svg>
    <text class={['heading', { wrong: !cache && missed.length > 0 }]} x="7%" y="127">
      {cache ? 'Watch events on their way' : 'Watch events missed'}: {shownEvents.length}
    </text>
    {#each { length: VISIBLE_EVENTS }, i (i)}
      <rect class="well" x="{7 + 21.5 * i}%" y="136" width="20.5%" height="44" rx="4" />
    {/each}
    {#each shownEvents.slice(0, VISIBLE_EVENTS) as { id, type, value }, i (id)}
      <DataCell
        name="event {id}"
        left={0.07 + 0.215 * i}
        width={0.205}
        y={136}
        height={44}
        tone={!cache ? 'lost' : id >= previous.eventCount ? 'active' : 'data'}
        heading={type === 'scaled' ? 'desired' : `pod ${value}`}
        text={type === 'scaled' ? `${value} pods` : type}
      />
    {/each}
    <text class="small" x="95%" y="162" text-anchor="end">Writes</text>
    <svg x="97%" y="111" overflow="visible">
      <path class={{ used: isWriting }} d="M0 76V0m-5 8 5-8 5 8" />
    </svg>

    {@render party('Controller', 191, 174, cache !== null)}
    <text class={['heading', { wrong: !cache }]} x="97.5%" y="214" text-anchor="end">
      {!cache ? 'crashed' : events.length > 0 ? 'cache is stale' : 'cache is current'}
    </text>
    {#if cache}
      <text class="small" x="2.5%" y="239">
        Cached copy. Desired pods: {cache.replicas}. Cached: {cache.pods.length}.
      </text>
      <Pods owner="cache" store={cache} previous={previous.cache} y={245} />
      {#each [{ title: 'Work queue', text: config.controller === 'edge' ? 'not used' : isQueued ? 'ReplicaSet “web”' : 'empty', isActive: isQueued }, { title: config.controller === 'edge' ? 'Reaction' : 'Reconcile', text: result, isActive: decision !== null }] as { title, text, isActive }, i (title)}
        {const y = $derived(298 + 32 * i)}
        <text class="small" x="2.5%" y={y + 18}>{title}</text>
        <rect
          class={isActive ? 'active' : 'inactive'}
          x="26%"
          {y}
          width="71.5%"
          height="27"
          rx="4"
        />
        <text
          class={isActive ? 'heading on-active' : 'small'}
          x="61.75%"
          y={y + 18}
          text-anchor="middle"
        >
          {text}
        </text>
      {/each}
    {:else}
      <text class="label" x="50%" y="290" text-anchor="middle">
        No cache, and no watch connection
      </text>
    {/if}
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={2}
      actions={[
        [{ type: 'deletePod' }, 'Delete a pod'],
        [{ type: 'scale' }, `Ask for ${getOtherCount(world)} pods`],
        [{ type: 'deliver' }, 'Deliver an event'],
        [{ type: 'crash' }, 'Crash controller'],
      ]}
    />
    <p>{RULES[config.controller]}</p>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'new in this step'],
        ['calm', 'unchanged'],
        ['danger', 'extra pod or missed event'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.box {
  fill: var(--card);
  stroke: var(--edge);
}
.down {
  fill: none;
  stroke-dasharray: 5 4;
}
path {
  fill: none;
  stroke: var(--edge);
  stroke-width: 1.5;
}
.used {
  stroke: var(--ink);
  stroke-width: 3.5;
}
.name {
  font-weight: 700;
}
.active {
  fill: var(--active);
}
.inactive {
  fill: var(--board);
}
.on-active {
  fill: var(--on-active);
}
</style>
