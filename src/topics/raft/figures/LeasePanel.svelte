<script lang="ts">
import { type AnyScenario, withCustomConfig } from '../../../lab/engine.ts';
import type { StageController } from '../../../player/stage.ts';
import { leaseOf, longestLease, type ReadConfig, secondsOf, TICKS } from '../engine/lease/read.ts';
import { untilStale } from '../engine/lease/search.ts';

/** The three numbers that decide, the formula, and what a search of every course says to it. */
interface Props {
  config: ReadConfig;
  scenario: AnyScenario;
  play: StageController | undefined;
}
const { config, scenario, play }: Props = $props();

const SLIDERS = [
  { key: 'lease', name: 'Lease', unit: 's', min: 1, max: 15, step: 1 },
  { key: 'timeout', name: 'Others wait', unit: 's', min: 4, max: 15, step: 1 },
  { key: 'error', name: 'Clock error', unit: '%', min: 0, max: 30, step: 5 },
] as const;

const longest = $derived(longestLease(config));
/** Fewer ticks find the same, and sooner. */
const found = $derived(untilStale(leaseOf(config, 2)));
const round = (seconds: number) => Math.round(seconds * 10) / 10;

async function set(change: Partial<ReadConfig>) {
  await play?.open(withCustomConfig(scenario, { ...config, ...change }));
  play?.playToEnd('end');
}
</script>

<div class="numbers">
  {#each SLIDERS as { key, name, unit, ...range } (key)}
    <label>
      <span>{name} <b>{config[key]}&nbsp;{unit}</b></span>
      <input type="range" {...range} value={config[key]} disabled={!play} oninput={(event) => set({ [key]: Number(event.currentTarget.value) })} />
    </label>
  {/each}
</div>
<p class="formula">
  lease ≤ timeout · (1 − e) / (1 + e) = {config.timeout} · {(100 - config.error) / 100} / {(100 + config.error) / 100} = <b>{round(longest)} s</b>
</p>
<p>
  {#if found}
    <b class="bad">Not safe.</b> Of all the ways this can go, the shortest to an old value takes {round(secondsOf(config, TICKS))} seconds and {found.moves} moves. It is the same with LeaseGuard, where the log is the lease.
    {#if longest >= 1 && play}<button type="button" onclick={() => set({ lease: Math.floor(longest) })}>Make the lease {Math.floor(longest)} s</button>{/if}
  {:else}
    <b class="good">Safe.</b> Every way this can go has been tried, and nobody reads an old value. With LeaseGuard a new leader need not wait at all; only what it writes does.
  {/if}
</p>

<style>
  .numbers {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 6px 28px;
  }
  label {
    display: grid;
    gap: 2px;
  }
  input {
    width: 100%;
    min-height: 28px;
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
  button {
    margin-left: 8px;
  }
  @container (max-width: 559px) {
    .numbers {
      gap: 4px 12px;
    }
    input {
      min-height: 44px;
    }
    label {
      align-content: space-between;
      font-size: 14px;
    }
    .formula {
      font-size: 13px;
    }
  }
</style>
