<script lang="ts">
import Menu from '#drawing/controls/Menu.svelte';
import Slider from '#drawing/controls/Slider.svelte';
import { getDeviceBehavior, PEER_IDS } from '../../engine/pair.ts';
import { describeLead, getLeadMs } from '../../engine/traversal/action-rules.ts';
import { AXES, listEditableAxes, withAxis } from '../../engine/traversal/axes.ts';
import { CONFIG_CHANGES } from '../../engine/traversal/settings.ts';
import type { TraversalConfig } from '../../engine/traversal/types.ts';

/** Editor for the behavior axes of each side's device, and for the timing of the first probes. */
const {
  config,
  onchange,
}: { config: TraversalConfig; onchange: (config: TraversalConfig) => void } = $props();

/** Leads of A's first probe over B's, in milliseconds. */
const LEADS = [-60_000, -200, -100, -50, 0, 50, 100, 200, 60_000];
const lead = $derived(getLeadMs(config));
const nearest = $derived(
  LEADS.reduce(
    (best, ms, i) => (Math.abs(ms - lead) < Math.abs(LEADS[best]! - lead) ? i : best),
    0,
  ),
);
</script>

<div class="axes">
  {#each PEER_IDS.filter((side) => listEditableAxes(config, side).length > 0) as side (side)}
    {@const rules = getDeviceBehavior(config, side)}
    <fieldset>
      <legend>Rules of {side.toUpperCase()}’s NAT</legend>
      {#each listEditableAxes(config, side) as axis (axis)}
        <Menu
          label={AXES[axis].title}
          labelPlace="column"
          options={Object.entries<string>(AXES[axis].values)}
          value={rules?.[axis]}
          onchange={(value) => onchange(withAxis(config, { side, axis, value }))}
        />
      {/each}
    </fieldset>
  {/each}
  {#if !config.manual}
    <div class="lead">
      <Slider
        label="First probe"
        min={0}
        max={LEADS.length - 1}
        value={nearest}
        format={(i) => describeLead(i === nearest ? lead : LEADS[i]!)}
        onchange={(i) => {
          const ms = LEADS[i]!;
          if (ms !== lead) onchange(CONFIG_CHANGES.lead(config, { ms }));
        }}
      />
    </div>
  {/if}
</div>

<style>
.axes {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 330px), 1fr));
  gap: 10px 28px;
  margin-top: 10px;
  font-size: 14px;
}
fieldset {
  display: grid;
  gap: 2px;
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}
legend {
  padding: 0 0 2px;
  font-weight: 650;
}
.lead :global(label) {
  flex-wrap: wrap;
  row-gap: 0;
}
</style>
