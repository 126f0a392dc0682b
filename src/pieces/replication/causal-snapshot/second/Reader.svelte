<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { getBalance, getOutcome, getTotal, type ReadState, SHARDS } from './engine.ts';

/** The reader's method, and the sums of its first and second read. */
const { reader }: { reader: ReadState } = $props();
const { config, vector, results, firstResults } = $derived(reader);

const reads = $derived([
  ['First read', firstResults ?? results],
  ['Second read', firstResults && results],
] as const);

const method = $derived.by(() => {
  if (config.reads === 'latest') return 'asks for the latest values';
  return vector
    ? `vector: X has version ${vector[0]}, Y has ${vector[1]}`
    : 'has no progress vector yet';
});

function formatSum(results: ReadState['results']): string {
  const outcome = getOutcome({ results });
  const terms = results.map(
    (version, i) => `${SHARDS[i]!.owner} ${version ? `$${getBalance(i, version)}` : '?'}`,
  );
  const total = outcome ? `$${getTotal({ results })}` : '?';
  return `${terms.join(' + ')} = ${total}`;
}

describePicture(() => ({
  Reader: method,
  ...Object.fromEntries(
    reads.map(([name, results]) => [name, results ? formatSum(results) : 'not started']),
  ),
}));
</script>

<rect y="114" width="100%" height="68" rx="5" />
<text class="lane" x="8" y="133">Reader</text>
<text class="small" x="100%" dx="-8" y="133" text-anchor="end">{method}</text>
{#each reads as [name, results], i (name)}
  {const y = $derived(154 + 20 * i)}
  <text class="small" x="8" {y}>{name}</text>
  {#if results}
    <text class={['sum', { fractured: getOutcome({ results }) === 'fractured' }]} x="90" {y}>
      {formatSum(results)}{#if getOutcome({ results }) === 'fractured'}<tspan>
          , not $200
        </tspan>{/if}
    </text>
  {:else}
    <text class="small" x="90" {y}>not started</text>
  {/if}
{/each}

<style>
rect {
  fill: var(--card);
}
text.sum {
  font-size: 14px;
  font-weight: 700;
}
text.fractured {
  fill: var(--danger-ink);
}
@container (max-width: 349px) {
  text.sum {
    font-size: 13px;
  }
  tspan {
    display: none;
  }
}
</style>
