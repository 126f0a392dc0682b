<script lang="ts">
import { toPercent } from '../../../drawing/percent.ts';
import Stage from '../../../drawing/Stage.svelte';
import type { StageProps } from '../../../player/stage.ts';
import { type BloomFilter, bitsOf, isSet, makeFilter, mayHold } from '../engine/filter/bloom.ts';
import {
  type FilterState,
  keyOf,
  MOST_BITS,
  THOUSAND,
  vainShare,
} from '../engine/filter/engine.ts';

const { frame, scenario, controller }: StageProps = $props();
const now = $derived(frame.state as FilterState);
const key = $derived(keyOf(now));
const share = $derived.by(() => {
  if (now.bitsPerKey === 0) return 1;
  const filter = makeFilter(THOUSAND, now.bitsPerKey);
  return vainShare((each) => mayHold(filter, each));
});
let others = $state<string | null>(null);

const TOP = 38;
const STEP = 40;
const HEIGHT = 24;
/** The bits' share of the width; what became of a file stands behind them. */
const BITS = 0.84;

const sizeOf = ({ array }: BloomFilter) => array.length * 8;
/** All bits that are set, or all that are not, as one shape: one unit of width for each bit. */
function shapeOf(filter: BloomFilter, set: boolean): string {
  return Array.from({ length: sizeOf(filter) }, (_, bit) =>
    isSet(filter, bit) === set ? `M${bit} 0h.8v1h-.8z` : '',
  ).join('');
}
const perCent = (part: number) =>
  `${part >= 0.1 ? Math.round(100 * part) : Number((100 * part).toPrecision(2))} %`;

/** Fetched when they are asked for: few readers compare filters. */
async function compare() {
  const { binaryFuse, blockedBloom } = await import('../engine/filter/others.ts');
  const line = blockedBloom(THOUSAND, Math.max(1, now.bitsPerKey));
  const fuse = binaryFuse(THOUSAND);
  others = `With all bits of a key in one line of the processor’s cache, as in RocksDB, it is ${perCent(vainShare(line.mayHold))}. A binary fuse filter takes ${fuse.bitsPerKey.toFixed(0)} bits for each key, and errs for ${perCent(vainShare(fuse.mayHold))}.`;
}
</script>

<Stage label={scenario.engine.caption(now, frame.events)} height={TOP + now.filters.length * STEP - 8} hasLaneNames>
  {#snippet picture()}
    <text class="key" x="0" y="16">{key}?</text>
    {#each now.filters as filter, i (i)}
      {@const y = TOP + i * STEP}
      {@const answer = now.answers[i]}
      {@const asked = i === now.answers.length - 1}
      <text class="lane" x="-12" y={y + 17} text-anchor="end">file {i + 1}</text>
      {#if filter}
        <svg {y} width={toPercent(BITS)} height={HEIGHT} viewBox="0 0 {sizeOf(filter)} 1" preserveAspectRatio="none">
          <path class="well" d={shapeOf(filter, false)} />
          <path class="set" d={shapeOf(filter, true)} />
        </svg>
        {#if answer}
          {#each new Set(bitsOf(key, filter)) as bit (bit)}
            {@const full = isSet(filter, bit)}
            <rect class="probe" class:full class:asked x={toPercent((BITS * bit) / sizeOf(filter))} width={toPercent((BITS * 0.8) / sizeOf(filter))} y={y - 5} height={HEIGHT + 10} />
          {/each}
        {/if}
      {:else}
        <text class="soft" x="0" y={y + 17}>no filter</text>
      {/if}
      {#if answer}<text class={answer === 'no' ? 'small' : answer === 'found' ? 'found' : 'vain'} x="100%" y={y + 17} text-anchor="end">{answer}</text>{/if}
    {/each}
  {/snippet}
  {#snippet panel()}
    <div class="dial">
      <label>
        Bits for each key
        <input type="range" min="0" max={MOST_BITS} value={now.bitsPerKey} onchange={(event) => { others = null; controller?.act({ type: 'rebuild', bits: Number(event.currentTarget.value) }); }} />
        <strong>{now.bitsPerKey}</strong>
      </label>
      <p>Of 10,000 keys that no file has, {perCent(share)} would open a file in vain.</p>
      {#if others}<p role="status">{others}</p>{:else}<button type="button" class="button" onclick={compare}>Other filters</button>{/if}
    </div>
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
    font-weight: 700;
  }
  .found {
    fill: var(--fresh-ink);
    font-weight: 700;
  }
  .dial {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 28px;
    align-items: center;
  }
  .dial label,
  .dial p {
    display: flex;
    gap: 10px;
    align-items: center;
    margin: 0;
  }
  @container (max-width: 559px) {
    .small,
    .found,
    .vain {
      font-size: 12px;
    }
  }
</style>
