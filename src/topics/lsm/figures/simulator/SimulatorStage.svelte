<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { simEngine } from '../../engine/sim/engine.ts';
import { formatKey } from '../../engine/sim/phrases.ts';
import KeyMap from '../KeyMap.svelte';
import { AMPLIFICATIONS, buildSimView, getSimExtent } from '../sim-view.ts';
import FlowStage from '../store/FlowStage.svelte';
import CommandForm from './CommandForm.svelte';
import { hasPendingFrame, parseKey, planPlayback } from './commands.ts';
import SettingsForm from './SettingsForm.svelte';

/** The store with all controls. One that has too many keys for cells is drawn as key ranges. */
const stage = getStage<typeof simEngine>();
const { frame, frames, scenario, controller } = $derived(stage);
const config = $derived(frame.state.config);
const firstKey = $derived(formatKey(config, config.trackedKey ?? 0));
const scenarioId = $derived(scenario.id);
/** The key field is reset by another scenario, and the message by another frame. */
let key = $derived(scenarioId && firstKey);
let error = $derived<string | null>(frame && null);
const isPaused = $derived(
  frame.state.manual !== undefined &&
    !controller?.isPlaying &&
    hasPendingFrame(frames, frame.index),
);
const parts = $derived({
  panel,
  settings,
  action: isPaused ? resume : undefined,
  panelWidth: 300,
  isPanelBrief: true,
});

function play(): void {
  const { to, durationsMs } = planPlayback(frames, frame.index);
  controller?.playTo?.(to, { ...durationsMs, [frame.index]: 0 });
}

/** A press on an entry copies its key into the field. The keyboard has the field itself. */
function selectKey({ target }: MouseEvent): void {
  key = (target as Element).closest<SVGElement>('[data-key]')?.dataset.key ?? key;
}
</script>

{#snippet panel()}
  <CommandForm {frame} {frames} {controller} bind:key bind:error />
  <div class="status">
    {#if error}
      <p role="alert">{error}</p>
    {:else}
      <span>Amplification</span>
      {#each AMPLIFICATIONS as { name, meaning, measure, format } (name)}
        <span title={meaning}>{name} <b>{format(measure(frame.state))}</b></span>
      {/each}
    {/if}
  </div>
{/snippet}

{#snippet settings()}
  {#if scenario.configSchema}
    <SettingsForm
      base={scenario.config}
      {config}
      onchange={(next) => controller?.configure?.(next)}
    />
  {:else}
    <p>This run has fixed settings. To change them, choose the preset “An empty store”.</p>
  {/if}
{/snippet}

{#snippet resume()}<button type="button" class="button" onclick={play}>Continue</button>{/snippet}

{#if config.hasLetterKeys}
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
  <div class="selectable" onclick={selectKey}>
    <FlowStage
      {frame}
      {frames}
      minLevels={3}
      minSlots={14}
      hasOutput
      selectedKey={parseKey(config, key)}
      {...parts}
    />
  </div>
{:else}
  <KeyMap view={buildSimView(frame, frames)} extent={getSimExtent(frames)} {parts} />
{/if}

<style>
.selectable :global([data-key]) {
  cursor: pointer;
}
.status {
  display: flex;
  justify-content: space-between;
  gap: 6px;
  margin-top: 6px;
  font-size: 13px;
  color: var(--soft);
}
span {
  white-space: nowrap;
}
b {
  color: var(--ink);
}
[role='alert'] {
  margin: 0;
  font-weight: 700;
  color: var(--danger-ink);
}
</style>
