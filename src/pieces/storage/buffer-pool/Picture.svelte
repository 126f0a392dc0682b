<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { type cacheEngine, countSurvived, getKernelState, MAX_COLD_READS } from './engine.ts';
import KernelPanel from './KernelPanel.svelte';
import { layOutKernel, NARROW_HEIGHT } from './page-cache-view.ts';
import Ring from './Ring.svelte';
import { listRules } from './view.ts';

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

<Stage height={292} narrowHeight={config.io ? NARROW_HEIGHT : 292} panelWidth={320}>
  {#snippet picture()}
    {#if config.io}
      <TwoLayouts>
        {#snippet children(layout)}
          <Sketch shapes={layOutKernel(frame.state, layout)} {layout} />
          <g class="ring"><Ring state={frame.state} {layout} /></g>
        {/snippet}
      </TwoLayouts>
    {:else}
      <g class="ring"><Ring state={frame.state} /></g>
      <g class="is-wide-only">
        <text class="lane" x="55%" y="34">Rules</text>
        {#each listRules(frame.state) as [condition, effect, wasApplied], i (condition)}
          {@const y = 46 + 72 * i}
          <g class:applied={wasApplied}>
            <rect class="well" x="55%" {y} width="45%" height="62" rx="4" />
            <text class="heading" x="57%" y={y + 26}>{condition}</text>
            <text class="small" x="57%" y={y + 46}>{effect}</text>
          </g>
        {/each}
      </g>
    {/if}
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
  {#snippet legend()}
    <Legend
      colours={config.io
        ? [['calm', 'cached page']]
        : [
            ['pink', 'hot page'],
            ['calm', 'cold page'],
          ]}
    >
      {#if config.io === 'buffered'}<SketchKey paint="accent" meaning="also in the pool" />{/if}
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
    </Legend>
  {/snippet}
</Stage>

<style>
.applied rect.well {
  fill: var(--card);
  stroke: var(--active);
  stroke-width: 3;
}
.ring {
  transform: translate(27%, 146px);
}
@container (max-width: 559px) {
  .ring {
    transform: translate(50%, 146px);
  }
}
</style>
