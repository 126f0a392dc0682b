<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import Slider from '#drawing/controls/Slider.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  type BloomFilter,
  createBloomFilter,
  getProbeBits,
  isBitSet,
  mayContain,
} from '../engine/filter/bloom.ts';
import {
  type filterEngine,
  getLookupKey,
  MAX_BITS_PER_KEY,
  measureFalsePositiveRate,
  SAMPLE_KEYS,
} from '../engine/filter/engine.ts';

const stage = getStage<typeof filterEngine>();
const { frame, controller } = $derived(stage);
const filterState = $derived(frame.state);
const key = $derived(getLookupKey(filterState));
const falsePositiveRate = $derived.by(() => {
  if (filterState.bitsPerKey === 0) return 1;
  const filter = createBloomFilter(SAMPLE_KEYS, filterState.bitsPerKey);
  return measureFalsePositiveRate((each) => mayContain(filter, each));
});
let comparisonText = $state<string | null>(null);

const TOP = 38;
const STEP = 40;
const HEIGHT = 24;
const RESULTS = { no: 'skipped', found: 'found', 'in vain': 'false positive' } as const;

const countBits = ({ array }: BloomFilter) => array.length * 8;
/** All bits that are set, or all that are not, as one shape: one unit of width for each bit. */
function buildBitsPath(filter: BloomFilter, set: boolean): string {
  return Array.from({ length: countBits(filter) }, (_, bit) =>
    isBitSet(filter, bit) === set ? `M${bit} 0h.8v1h-.8z` : '',
  ).join('');
}
const formatPercent = (part: number) =>
  `${part >= 0.1 ? Math.round(100 * part) : Number((100 * part).toPrecision(2))}%`;

/** Fetched when they are asked for: few readers compare filters. */
async function compare() {
  const { createBinaryFuseFilter, createBlockedBloomFilter } =
    await import('../engine/filter/alternative-filters.ts');
  const line = createBlockedBloomFilter(SAMPLE_KEYS, Math.max(1, filterState.bitsPerKey));
  const fuse = createBinaryFuseFilter(SAMPLE_KEYS);
  comparisonText = `With all bits of a key in one cache line, as in RocksDB, the rate is ${formatPercent(measureFalsePositiveRate(line.mayContain))}. A binary fuse filter with ${fuse.bitsPerKey.toFixed(0)} bits per key has a rate of ${formatPercent(measureFalsePositiveRate(fuse.mayContain))}.`;
}

function rebuild(bits: number) {
  comparisonText = null;
  controller?.act({ type: 'rebuild', bits });
}

describePicture(() => ({
  [`Get(${key})`]: filterState.filters.map((filter, i) => {
    const answer = filterState.probeResults[i];
    const unset = filter
      ? [...getProbeBits(key, filter)].filter((bit) => !isBitSet(filter, bit))
      : [];
    const test = filter ? `${unset.length > 0 ? 'not ' : ''}all tested bits are set` : 'no filter';
    return `SSTable ${i + 1}: ${answer ? `${test}; ${RESULTS[answer]}` : 'not asked'}`;
  }),
}));
</script>

<Stage height={TOP + filterState.filters.length * STEP - 8} hasLaneNames panelPlace="below">
  {#snippet picture()}
    <text class="key" x="0" y="18">Get({key})</text>
    <text class="small hint" x="100%" y="18" text-anchor="end">One bit array per row</text>
    {#each filterState.filters as filter, i (i)}
      {const y = $derived(TOP + i * STEP)}
      {const answer = $derived(filterState.probeResults[i])}
      {const asked = $derived(i === filterState.probeResults.length - 1)}
      <text class="lane" x="-12" y={y + 10} text-anchor="end">SSTable {i + 1}</text>
      {#if filter}
        <svg
          {y}
          width="100%"
          height={HEIGHT}
          viewBox="0 0 {countBits(filter)} 1"
          preserveAspectRatio="none"
        >
          <path class="well" d={buildBitsPath(filter, false)} />
          <path class="set" d={buildBitsPath(filter, true)} />
        </svg>
        {#if answer}
          {#each new Set(getProbeBits(key, filter)) as bit (bit)}
            {const full = $derived(isBitSet(filter, bit))}
            <rect
              class={['probe', { full, asked }]}
              x={toPercent(bit / countBits(filter))}
              width={toPercent(0.8 / countBits(filter))}
              y={y - 5}
              height={HEIGHT + 10}
            />
          {/each}
        {/if}
      {:else}
        <text class="soft" x="0" y={y + 17}>no filter</text>
      {/if}
      {#if answer}<text
          class={answer === 'no' ? 'small' : answer === 'found' ? 'found' : 'vain'}
          x="-12"
          y={y + 25}
          text-anchor="end"
        >
          {RESULTS[answer]}
        </text>{/if}
    {/each}
  {/snippet}
  {#snippet panel()}
    <div class="dial">
      <Slider
        label="Bits per key"
        min={0}
        max={MAX_BITS_PER_KEY}
        value={filterState.bitsPerKey}
        format={String}
        onchange={rebuild}
      />
      <p>
        False positive rate: <b>{formatPercent(falsePositiveRate)}</b>, measured with 10,000 absent
        keys.
      </p>
      <p class="when-set" role="status">{comparisonText}</p>
      {#if !comparisonText}<Button onclick={compare}>Compare other filters</Button>{/if}
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'set bit'],
        ['well', 'unset bit'],
        ['ink', 'tested and set'],
        ['danger', 'tested and unset'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.key {
  font: 700 20px var(--mono);
}
.set {
  fill: var(--calm);
}
.probe {
  fill: var(--danger);
  opacity: 0.45;
}
.probe.full {
  fill: var(--ink);
}
.probe.asked {
  opacity: 1;
}
.vain {
  fill: var(--danger-ink);
  font-size: 13px;
  font-weight: 700;
}
.found {
  fill: var(--fresh-ink);
  font-size: 13px;
  font-weight: 700;
}
.dial {
  display: flex;
  flex-wrap: wrap;
  gap: 6px 12px;
  align-items: center;
  justify-content: space-between;
}
.dial p {
  margin: 0;
}
@container (max-width: 559px) {
  .hint {
    display: none;
  }
  .small,
  .found,
  .vain {
    font-size: 12px;
  }
}
</style>
