<script lang="ts">
import Switch from '#drawing/controls/Switch.svelte';
import Machine from '#drawing/Machine.svelte';
import Packet from '#drawing/Packet.svelte';
import type { RemedyReport, RemedyResult } from '../../engine/remedies/evaluate.ts';
import { PRODUCT_MENUS } from '../../engine/remedies/menus.ts';

/** List of simulated remedies and their outcomes, cheapest first. */
interface Props {
  advice: RemedyReport;
  /** Remedy that the figure plays; `null` for the unchanged pair. */
  selected: RemedyResult | null;
  /** Most recently played remedy, or the cheapest that works. */
  last: RemedyResult | undefined;
  onselect: (tried: RemedyResult | null) => void;
}
const { advice, selected, last, onselect }: Props = $props();

const describeTarget = ({ side, where }: Pick<RemedyResult, 'side' | 'where'>): string => {
  const thing = { program: 'program', router: 'router', network: 'network', servers: 'servers' }[
    where
  ];
  if (side === null) return '';
  return side === 'both' ? `both ${thing}s` : `${side.toUpperCase()}’s ${thing}`;
};
const listMenus = ({ remedy, and }: RemedyResult) =>
  [remedy, and?.remedy].flatMap((id) => (id && PRODUCT_MENUS[id]) ?? []);
const formatConnectTime = ({ outcome }: RemedyResult): string =>
  outcome.firstDataAtMs === null ? '' : `in ${(outcome.firstDataAtMs / 1000).toFixed(2)} s`;
</script>

{#snippet picture()}
  <svg width="116" height="26" viewBox="0 0 116 26" aria-hidden="true">
    <path class="wire" d="M24 13H92" />
    <path class="wall" d="M41 1v6M41 19v6M75 1v6M75 19v6" />
    <g transform="translate(11 13)"><Machine isHeadOnly width={22} gaze={[1, 0]} /></g>
    <g transform="translate(105 13)"><Machine isHeadOnly width={22} gaze={[-1, 0]} /></g>
    <g transform="translate(84 13)">
      <Packet text="" width={18} height={12} state="moving" />
    </g>
  </svg>
{/snippet}

{#snippet lines(tried: readonly RemedyResult[], works: boolean)}
  <ul class:failed={!works}>
    {#each tried as each (`${each.remedy} ${each.side} ${each.and?.remedy} ${each.and?.side}`)}
      <li>
        <button
          type="button"
          class="has-content"
          aria-pressed={selected === each}
          onclick={() => onselect(each)}
        >
          {#if works}{@render picture()}{/if}
          <span>
            <strong>{each.words}</strong>
            {describeTarget(each)}
            {#if each.and}<br /><strong>{each.and.words}</strong> {describeTarget(each.and)}{/if}
          </span>
          {#if works}<b>{formatConnectTime(each)}</b>{/if}
        </button>
        {#if selected === each && listMenus(each).length > 0}
          <dl>
            {#each listMenus(each) as { product, path, source } (product + path)}
              <dt><a href={source}>{product}</a></dt>
              <dd>{path}</dd>
            {/each}
          </dl>
        {/if}
      </li>
    {/each}
  </ul>
{/snippet}

<div class="fixes">
  {#if last}
    <Switch
      label="Simulated configuration"
      labelPlace="hidden"
      options={[
        [false, 'Unchanged'],
        [true, 'With the fix'],
      ]}
      value={selected !== null}
      onchange={(isFixed) => onselect(isFixed ? last : null)}
    />
  {/if}
  {#if advice.works.length > 0}
    <h3>
      {advice.works[0]!.and ? 'No single change works, but two together do:' : 'Fixes that work'}
    </h3>
    {@render lines(advice.works, true)}
  {:else}
    <p><strong>None of these changes helps.</strong> The hosts need the relay.</p>
  {/if}
  {#if advice.fails.length > 0}
    <h3>
      {advice.fails.length}
      {advice.fails.length === 1 ? 'change does' : 'changes do'} not help
    </h3>
    {@render lines(advice.fails, false)}
  {/if}
</div>

<style>
h3 {
  margin: 6px 0 2px;
}
ul {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(100%, 440px), 1fr));
  gap: 0 24px;
  margin: 0;
  padding: 0;
  list-style: none;
}
.failed {
  grid-template-columns: repeat(auto-fill, minmax(min(100%, 300px), 1fr));
}
.failed .has-content {
  display: block;
}
li {
  border-top: 1px solid var(--rule);
}
.has-content {
  display: grid;
  grid-template-columns: auto 1fr auto;
  gap: 14px;
  align-items: center;
  width: 100%;
  min-height: 44px;
  padding: 4px 8px;
  border: 0;
  border-radius: 5px;
  background: none;
  color: inherit;
  font: inherit;
  text-align: left;
  cursor: pointer;
}
.has-content[aria-pressed='true'] {
  background: var(--accent-wash);
  box-shadow: 0 0 0 2px var(--accent);
}
b {
  font: 650 15px var(--mono);
  color: var(--fresh-ink);
}
dl {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 4px 14px;
  margin: 10px 8px 14px;
}
dd {
  margin: 0;
}
.wire,
.wall {
  stroke: var(--edge);
  stroke-width: 1.5;
  stroke-dasharray: 2 4;
}
.wall {
  stroke: var(--wall);
  stroke-width: 4;
  stroke-dasharray: none;
}
.fixes {
  margin-bottom: 14px;
}
@container (max-width: 559px) {
  .has-content {
    grid-template-columns: auto 1fr;
  }
  b {
    grid-column: 2;
  }
}
</style>
