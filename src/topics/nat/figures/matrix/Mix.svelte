<script lang="ts">
import Slider from '#drawing/controls/Slider.svelte';
import {
  computePathShares,
  describePathShares,
  formatPercent,
  PATH_KINDS,
} from '../../engine/matrix/path-shares.ts';
import type { MatrixState } from '../../engine/matrix/types.ts';

/** Bar of path shares in a population with an adjustable share of symmetric NATs. */
interface Props {
  table: MatrixState;
  /** Whether a reader can move the slider. */
  isInteractive: boolean;
}
const { table, isInteractive }: Props = $props();
/** Percentage of peers behind a symmetric NAT. */
let hardPercent = $state(20);
const mix = $derived(computePathShares(table.cells, hardPercent / 100));
const summary = $derived(
  mix ? `${describePathShares(mix)}.` : 'Simulate both rows to see the shares.',
);
const PATH_LABELS = { direct: 'direct', punched: 'punched', birthday: 'guessed', relayed: 'relay' };
</script>

<div>
  <div class="peers">
    {#if isInteractive}
      <Slider
        label="Peers behind symmetric NATs"
        min={0}
        max={100}
        value={hardPercent}
        format={(percent) => `${percent}%`}
        describe={(percent) => `${percent} of 100 peers. ${summary}`}
        isLive
        onchange={(percent) => (hardPercent = percent)}
      />
    {:else}
      Peers behind symmetric NATs: {hardPercent}%
    {/if}
  </div>
  <div class="bar" aria-hidden="true">
    {#each PATH_KINDS as pathKind (pathKind)}
      {const share = $derived(mix?.[pathKind] ?? 0)}
      {#if share > 0}<span class={pathKind} style:flex={share}>
          {share > 0.12 ? `${PATH_LABELS[pathKind]} ${formatPercent(share)}` : ''}
        </span>{/if}
    {/each}
  </div>
  <p>The others are behind port-restricted cones. <strong>{summary}</strong></p>
</div>

<style>
.peers {
  margin-top: -4px;
}
p {
  min-height: 2lh;
  margin-bottom: 0;
}
@container (width < 400px) {
  p {
    min-height: 3lh;
  }
}
.bar {
  display: flex;
  gap: 2px;
  height: 22px;
  border-radius: 4px;
  background: var(--well);
  overflow: hidden;
  font-size: 14px;
  line-height: 22px;
  text-align: center;
  white-space: nowrap;
}
.direct {
  background: var(--fresh);
  color: var(--on-fresh);
}
.punched {
  background: var(--accent-wash);
}
.birthday {
  background: var(--active-wash);
}
.relayed {
  background: var(--card);
  box-shadow: inset 0 0 0 1px var(--danger);
  color: var(--danger-ink);
}
</style>
