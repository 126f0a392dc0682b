<script lang="ts">
import DataArrow from '#drawing/DataArrow.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { type CutoverState, formatSeconds } from './engine.ts';
import { DATABASES } from './geometry.ts';

/** The proxy with its queue, and its route to one of the databases. */
const { now }: { now: CutoverState } = $props();
const pauseStatus = $derived.by(() => {
  if (now.pausedSeconds === 0) return now.isPaused ? 'paused' : 'not paused';
  return `${now.isPaused ? 'paused for' : 'pause took'} ${formatSeconds(now.pausedSeconds)}`;
});

describePicture(() => ({
  Proxy: `routes to the ${now.isSwitched ? 'new' : 'old'} database; ${pauseStatus}; ${now.queued} writes queued`,
}));
</script>

<text class="lane" y="16">Clients</text>
<DataArrow from={0.003} to={0.42} y={48} label="100 writes/s" />
{#each DATABASES as { name, centre }, side (name)}
  <line
    class={['route', { chosen: now.isSwitched === (side === 1), paused: now.isPaused }]}
    x1="50%"
    y1="62"
    x2={toPercent(centre)}
    y2="94"
  />
{/each}
<text class="lane" x="50%" y="16" text-anchor="middle">Proxy</text>
<SharedElement name="proxy" x="50%" y={44}><Machine width={36} isHeadOnly /></SharedElement>
<DataCell
  name="queue"
  left={0.615}
  width={0.382}
  y={14}
  height={46}
  tone={now.isPaused ? 'active' : 'empty'}
  heading={pauseStatus}
  text="{now.queued} queued"
/>

<style>
.route {
  stroke: var(--rule);
}
.chosen {
  stroke: var(--accent);
  stroke-width: 4;
}
.chosen.paused {
  stroke-dasharray: 4 6;
}
</style>
