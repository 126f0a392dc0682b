<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { getBalance, SHARDS } from './engine.ts';

/** One shard with the versions of its account, and an arrow from the version that was read. */
interface Props {
  shard: number;
  /** Newest version that has arrived. */
  newest: number;
  result: number | null;
}
const { shard, newest, result }: Props = $props();
const { name, owner } = $derived(SHARDS[shard]!);
const getCentre = (version: number): number => 0.26 + 0.48 * (version - 1);

describePicture(() => ({
  [`Shard ${name}, with ${owner}’s balance`]: `version ${newest}, $${getBalance(shard, newest)}`,
}));
</script>

<svg x={toPercent(shard * 0.515)} width="48.5%" overflow="visible">
  <rect class="card" width="100%" height="98" rx="5" />
  <g transform="translate(20 19)"><Machine width={24} isHeadOnly /></g>
  <text class="lane" x="39" y="25">Shard {name}: {owner}</text>
  {#each [1, 2] as version (version)}
    {const x = $derived(toPercent(getCentre(version)))}
    <g class={['version', { missing: version > newest, read: version === result }]}>
      <rect x={toPercent(getCentre(version) - 0.225)} y="42" width="45%" height="48" rx="4" />
      <text {x} y="60">{version > newest ? 'in transit' : `version ${version}`}</text>
      <text class="strong" {x} y="81">${getBalance(shard, version)}</text>
    </g>
  {/each}
  {#if result}
    <SharedElement name="read {shard}" x={toPercent(getCentre(result))} y={90}>
      <path d="M0 0V22m-6-7l6 7 6-7" />
    </SharedElement>
  {/if}
</svg>

<style>
.card {
  fill: var(--card);
}
.version rect {
  fill: var(--calm);
}
.version text {
  fill: var(--on-calm);
  font-size: 13px;
  text-anchor: middle;
}
.missing rect {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 4 3;
}
.missing text {
  fill: var(--soft);
}
.read rect,
path {
  stroke: var(--accent);
  stroke-width: 3;
}
path {
  fill: none;
}
</style>
