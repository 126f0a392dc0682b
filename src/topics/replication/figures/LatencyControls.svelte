<script lang="ts">
import Slider from '#drawing/controls/Slider.svelte';
import Switch from '#drawing/controls/Switch.svelte';
import { COMMIT_MODES, type LatencyState, MAX_DELAY_MS } from '../engine/latency.ts';
import { DEFAULT_CONFIG } from '../engine/state.ts';
import ConfigSummary from './ConfigSummary.svelte';

interface Props {
  settings: LatencyState;
  onchange: ((changes: Partial<LatencyState>) => void) | undefined;
}
const { settings, onchange }: Props = $props();

const STEP_MS = 10;
/** Position of a slider beyond the longest duration, which stands for no limit. */
const UNLIMITED = MAX_DELAY_MS + STEP_MS;
const MODES = [
  ['none', 'none'],
  ['one', 'one'],
  ['both', 'both'],
] as const;
const SLIDERS = [
  ['delayMs', 'One-way delay to C:', 'partition', STEP_MS],
  ['toleranceMs', 'Staleness that a read accepts:', 'any', 0],
] as const;
const { count, level } = $derived(COMMIT_MODES[settings.mode]);
</script>

{#if onchange}
  <div class="by-hand">
    <Switch
      labelPlace="above"
      isStretched
      label="Standbys that the commit waits for"
      options={MODES}
      value={settings.mode}
      onchange={(mode) => onchange({ mode })}
    />
    {#each SLIDERS as [key, label, unlimitedText, min] (key)}
      <Slider
        {label}
        {min}
        max={UNLIMITED}
        step={STEP_MS}
        value={settings[key] ?? UNLIMITED}
        format={(ms) => (ms === UNLIMITED ? unlimitedText : `${ms} ms`)}
        isStacked
        isLive
        onchange={(ms) => onchange({ [key]: ms === UNLIMITED ? null : ms })}
      />
    {/each}
  </div>
{/if}
<ConfigSummary config={{ ...DEFAULT_CONFIG, count, level }} />

<style>
div {
  display: grid;
  gap: 8px;
  margin-bottom: 8px;
}
@container (width >= 660px) {
  div {
    grid-template-columns: 1.15fr 0.9fr 1.1fr;
    column-gap: 18px;
  }
}
</style>
