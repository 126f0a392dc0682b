<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import LegendItem from '#drawing/LegendItem.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import { drawKernel, drawRules, POOL_HEIGHT } from './draw.ts';
import { type cacheEngine, countSurvived, getKernelState, MAX_COLD_READS } from './engine.ts';
import KernelPanel from './KernelPanel.svelte';
import Ring from './Ring.svelte';

/** The pool under the selected policy, and beside it that policy's rules, or the page cache and the disk. */
const stage = getStage<typeof cacheEngine>();
const { frame } = $derived(stage);
const { config, trials } = $derived(frame.state);

const POLICIES = [
  ['lru', 'LRU'],
  ['clock', 'Clock sweep'],
  ['scan', 'Scan with a ring'],
] as const;
const ACTIONS = [
  [{ type: 'hot' }, 'Read the hot pages'],
  [{ type: 'cold', count: 1 }, 'Read 1 cold page'],
  [{ type: 'cold', count: 4 }, 'Read 4 cold pages'],
] as const;

const bars = $derived(
  POLICIES.map(([policy, name]) => ({
    name,
    value: countSurvived(frame.state, policy),
    text: trials[policy].firstLoss === null ? 'no hot page evicted' : undefined,
    isCurrent: policy === config.policy,
  })),
);

describePicture(() => {
  if (!config.io) return {};
  const { cached, cachedTwice, loads, diskReads } = getKernelState(frame.state);
  return {
    'Kernel’s page cache': cached.join(', ') || 'empty',
    'Pages cached twice': `${cachedTwice.length}`,
    'Misses in the pool': `${loads.length}`,
    'Disk reads': `${diskReads}`,
  };
});
</script>

<SketchStage
  draw={(canvas) => (config.io ? drawKernel : drawRules)(canvas, frame.state)}
  height={POOL_HEIGHT}
  narrowHeight={config.io ? 484 : POOL_HEIGHT}
  keys={[
    !config.io && { paint: 'pink', meaning: 'hot page' },
    { paint: 'data', meaning: config.io ? 'cached page' : 'cold page' },
    config.io === 'buffered' && { paint: 'accent', meaning: 'also in the pool' },
  ]}
  panelWidth={320}
>
  {#snippet backdrop({ layout })}
    <g class="ring"><Ring state={frame.state} {layout} /></g>
  {/snippet}
  {#snippet panel()}
    {#if config.io}<KernelPanel state={frame.state} />{:else}
      <Moves actions={ACTIONS} />
      <ConfigMenus menus={{ policy: ['Policy', POLICIES] }} />
      <CompareBars
        title="Cold reads before a hot page is evicted"
        {bars}
        max={MAX_COLD_READS}
        format={String}
      />
    {/if}
  {/snippet}
  {#snippet moreKeys()}
    <LegendItem meaning="this step">
      <circle r="6" fill="none" stroke="var(--active)" stroke-width="4" />
    </LegendItem>
    {#if config.policy !== 'lru'}
      <LegendItem meaning="usage count" width={26}>
        <text y="5" text-anchor="middle" fill="currentColor">0–5</text>
      </LegendItem>
    {/if}
    {#if config.policy === 'scan'}
      <LegendItem meaning="scan’s ring">
        <circle r="6" fill="none" stroke="var(--accent)" stroke-width="3" />
      </LegendItem>
    {/if}
  {/snippet}
</SketchStage>

<style>
.ring {
  transform: translate(27%, 146px);
}
@container (max-width: 559px) {
  .ring {
    transform: translate(50%, 146px);
  }
}
</style>
