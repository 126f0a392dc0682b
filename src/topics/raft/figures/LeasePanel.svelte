<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import Slider from '#drawing/controls/Slider.svelte';
import type { StageController } from '#player/stage.ts';
import {
  getMaxSafeLease,
  type ReadConfig,
  type readEngine,
  TICKS_PER_TIMEOUT,
  ticksToSeconds,
  toLeaseConfig,
} from '../engine/lease/read.ts';
import { findStaleRead } from '../engine/lease/search.ts';

/**
 * Sliders for lease, timeout and clock drift, with the safety bound and the result of an exhaustive
 * search.
 */
interface Props {
  config: ReadConfig;
  controller: StageController<typeof readEngine> | undefined;
}
const { config, controller }: Props = $props();

const SLIDERS = [
  { key: 'lease', name: 'Lease', unit: ' s', min: 1, max: 15, step: 1 },
  { key: 'timeout', name: 'Timeout', unit: ' s', min: 4, max: 15, step: 1 },
  { key: 'error', name: 'Drift e', unit: '%', min: 0, max: 30, step: 5 },
] as const;

const maxSafeLease = $derived(getMaxSafeLease(config));
/** Two ticks per timeout give the same result faster. */
const staleRead = $derived(findStaleRead(toLeaseConfig(config, 2)));
const round = (seconds: number) => Math.round(seconds * 10) / 10;

function set(change: Partial<ReadConfig>): void {
  controller?.configure?.({ ...config, ...change }, { pace: 'end' });
}
</script>

<div class="numbers">
  {#each SLIDERS as { key, name, unit, ...range } (key)}
    <Slider
      label={name}
      {...range}
      value={config[key]}
      format={(value) => `${value}${unit}`}
      isStacked
      isLive
      isDisabled={!controller}
      onchange={(value) => value !== config[key] && set({ [key]: value })}
    />
  {/each}
</div>
<p class="formula">
  lease ≤ timeout · (1 − e) / (1 + e) = {config.timeout} · {(100 - config.error) / 100} / {(100 +
    config.error) /
    100} = <b>{round(maxSafeLease)} s</b>
</p>
<p>
  {#if staleRead}
    <b class="bad">Not safe.</b> The shortest run with a stale read takes {round(
      ticksToSeconds(config, TICKS_PER_TIMEOUT),
    )} seconds.
    {#if maxSafeLease >= 1 && controller}<span class="remedy">
        <Button onclick={() => set({ lease: Math.floor(maxSafeLease) })}>
          Make the lease {Math.floor(maxSafeLease)} s
        </Button>
      </span>{/if}
  {:else}
    <b class="good">Safe.</b> A search of all runs finds no stale read.
  {/if}
</p>

<style>
.numbers {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  gap: 6px 28px;
}
.formula {
  font-family: var(--mono);
  font-size: 14px;
}
.bad {
  color: var(--danger-ink);
}
.good {
  color: var(--fresh-ink);
}
.remedy {
  display: block;
  margin-top: 6px;
}
@container (max-width: 559px) {
  .numbers {
    gap: 4px 12px;
    font-size: 14px;
  }
  .formula {
    font-size: 13px;
  }
}
</style>
