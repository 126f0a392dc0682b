<script lang="ts">
import Slider from '#drawing/Slider.svelte';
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
const peers = $derived(
  `Of 100 peers ${hardPercent} ${hardPercent === 1 ? 'is' : 'are'} behind a symmetric NAT, ${100 - hardPercent} behind a port-restricted cone.`,
);
const summary = $derived(
  mix
    ? `${describePathShares(mix)}.`
    : 'What becomes of them is not known before these two are played.',
);
const PATH_LABELS = { direct: 'direct', punched: 'punched', birthday: 'guessed', relayed: 'relay' };
</script>

<div class="mix">
  <div class="peers">
    <span>{peers}</span>
    {#if isInteractive}
      <Slider
        label="Symmetric NATs"
        min={0}
        max={100}
        value={hardPercent}
        format={(percent) => `${percent} %`}
        describe={(percent) => `${percent} of 100 peers. ${summary}`}
        isLive
        onchange={(percent) => (hardPercent = percent)}
      />
    {/if}
  </div>
  <div class="bar" aria-hidden="true">
    {#each PATH_KINDS as pathKind (pathKind)}
      {@const share = mix?.[pathKind] ?? 0}
      {#if share > 0}<span class={pathKind} style:flex={share}>
          {share > 0.12 ? `${PATH_LABELS[pathKind]} ${formatPercent(share)}` : ''}
        </span>{/if}
    {/each}
  </div>
  <p>
    <strong>{summary}</strong> Tailscale reports that
    <a href="https://tailscale.com/blog/nat-traversal-improvements-pt-1">more than 90 %</a>
    of its connections are direct, and of 4.4 million measured attempts at punching
    <a href="https://arxiv.org/abs/2510.27500">70 %</a> got through. Those peers are behind many more
    kinds than two.
  </p>
</div>

<style>
.mix {
  margin-top: 14px;
  padding-top: 10px;
  border-top: 1px solid var(--rule);
}
.peers {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 2px 16px;
}
.bar {
  display: flex;
  gap: 2px;
  height: 26px;
  border-radius: 4px;
  background: var(--well);
  overflow: hidden;
  font-size: 14px;
  line-height: 26px;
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
  color: var(--danger-ink);
}
</style>
