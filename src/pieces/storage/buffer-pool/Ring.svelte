<script lang="ts">
import { formatCount } from '#core/format.ts';
import { describePicture } from '#drawing/description.svelte.ts';
import type { Layout } from '#drawing/sketch/layouts.ts';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { type CacheState, getTrial, isHot } from './engine.ts';
import { findLeastRecent, POOL_SIZE } from './model.ts';

/** The buffers in a circle around the origin, with the hand and the latest evictions inside. */
interface Props {
  state: CacheState;
  layout: Layout;
}
const { state, layout }: Props = $props();
const { pool, before, evicted } = $derived(getTrial(state));
const hasKernel = $derived(Boolean(state.config.io));
const isLru = $derived(state.config.policy === 'lru');

const RADIUS = 120;
const getSwept = interpolate(() => (isLru ? findLeastRecent(pool) : pool.swept));

function locate(position: number, radius: number): string {
  const angle = (2 * Math.PI * position) / POOL_SIZE;
  return `${(radius * Math.sin(angle)).toFixed(1)} ${(-radius * Math.cos(angle)).toFixed(1)}`;
}

/** Returns the attributes that animate a buffer's page. */
function getMotion(i: number, page: string) {
  if (!hasKernel) return { 'data-shared-id': `${layout} buffer ${i}` };
  return {
    'data-shared-id': `${layout} buffer ${i} ${page}`,
    'data-from': `${layout} ${state.config.io === 'direct' ? 'disk' : 'cache'} ${page}`,
    'data-enter': 'second',
  };
}

const target = $derived(isLru ? findLeastRecent(pool) : pool.hand);
const hotVictims = $derived(evicted.filter(isHot));
const victims = $derived.by(() => {
  if (hotVictims.length > 0) return `✕ ${hotVictims.join(' ')}`;
  return evicted.length > 1
    ? `${evicted.length} ${hasKernel ? '' : 'cold '}pages`
    : (evicted[0] ?? 'nothing');
});

describePicture(() => ({
  'This step': `${victims} evicted`,
  [isLru ? 'Next to replace' : 'Clock hand']: `buffer ${target + 1}`,
  Buffers: pool.buffers.map(
    (buffer, i) =>
      `${i + 1}: ${buffer ? `${hasKernel ? '' : isHot(buffer.page) ? 'hot ' : 'cold '}page ${buffer.page}${isLru ? '' : `, usage count ${buffer.usage}`}` : 'empty'}`,
  ),
}));
</script>

{#each pool.buffers as buffer, i (i)}
  {const isLoaded = $derived(buffer?.page !== before.buffers[i]?.page)}
  <g transform="translate({locate(i, RADIUS)})">
    <circle class="well" r="21" />
    {#if buffer}
      {#key hasKernel && buffer.page}<g
          {...getMotion(i, buffer.page)}
          class={isHot(buffer.page) ? 'hot' : 'cold'}
        >
          <circle
            class={['buffer', { loaded: isLoaded, 'in-ring': pool.ring.includes(i) }]}
            r="21"
          />
          <text class="page" y={isLru ? 5 : -2}>{buffer.page}</text>
          {#if !isLru}
            {const old = $derived(isLoaded ? buffer.usage : before.buffers[i]!.usage)}
            <text class="usage" y="12">
              {old === buffer.usage ? '' : `${old}→`}{buffer.usage}
            </text>{/if}
        </g>{/key}
    {/if}
  </g>
{/each}
<g transform="rotate({(360 * getSwept()) / POOL_SIZE})">
  <path class="hand" d="M-3-68v-14h-6l9-15 9 15h-6v14z" />
</g>
<!-- The hand starts at the rim of this hub, so that it never crosses the notes. -->
<circle class="hub" r="68" />
<g data-shared-id="{layout} note">
  <text class="small" y="-24">{isLru ? 'the arrow marks' : 'the hand passed'}</text>
  <text class="small" y="-8">
    {isLru ? 'the next to replace' : formatCount(pool.swept - before.swept, 'buffer')}
  </text>
  <text class={['result', { wrong: hotVictims.length > 0 }]} y="16">
    {victims}<tspan x="0" dy="16">{' '}evicted</tspan>
  </text>
</g>

<style>
text {
  text-anchor: middle;
}
.hot {
  --fill: var(--pink);
  --text: var(--on-value);
}
.cold {
  --fill: var(--calm);
  --text: var(--on-calm);
}
.buffer {
  fill: var(--fill);
  stroke: var(--edge);
}
.loaded {
  stroke: var(--active);
  stroke-width: 4;
}
.in-ring {
  stroke: var(--accent);
  stroke-width: 4;
}
.usage {
  fill: var(--text);
  font-size: var(--stage-small);
}
.page {
  fill: var(--text);
  font-weight: 700;
}
.hub {
  fill: var(--card);
  stroke: var(--ink);
  stroke-width: 2;
}
.hand {
  fill: var(--ink);
}
.result {
  font-size: var(--stage-small);
  font-weight: 700;
}
</style>
