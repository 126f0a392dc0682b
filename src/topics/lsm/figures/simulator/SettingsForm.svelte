<script lang="ts">
import {
  applySettings,
  listChoices,
  readSettings,
  type StoreSettings,
} from '../../engine/sim/settings.ts';
import type { SimConfig } from '../../engine/sim/types.ts';

interface Props {
  /** Configuration of the scenario, and the one that is running. */
  base: SimConfig;
  config: SimConfig;
  onchange: (config: SimConfig) => void;
}
const { base, config, onchange }: Props = $props();
const settings = $derived(readSettings(config));
const choices = $derived(listChoices(base));

const change = (changes: Partial<StoreSettings>): void =>
  onchange(applySettings(base, { ...settings, ...changes }));
</script>

<div role="group" aria-label="Settings">
  <label>
    Strategy
    <select bind:value={() => settings.strategy, (strategy) => change({ strategy })}>
      <option value="leveled">Leveled</option>
      <option value="tiered">Tiered</option>
    </select>
  </label>
  <label>
    Memtable size
    <select
      bind:value={() => settings.memtableEntries, (memtableEntries) => change({ memtableEntries })}
    >
      {#each choices.memtableEntries as size (size)}<option value={size}>
          {size} entries
        </option>{/each}
    </select>
  </label>
  <label>
    Level ratio
    <select bind:value={() => settings.ratio, (ratio) => change({ ratio })}>
      {#each choices.ratio as ratio (ratio)}<option value={ratio}>{ratio}</option>{/each}
    </select>
  </label>
  <label>
    Bloom filters
    <select bind:value={() => settings.hasFilters, (hasFilters) => change({ hasFilters })}>
      <option value={true}>On</option>
      <option value={false}>Off</option>
    </select>
  </label>
</div>

<style>
div {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(120px, 1fr));
  gap: 2px 8px;
  margin-top: -3px;
}
label {
  display: grid;
  font-size: 13px;
  color: var(--soft);
}
select {
  font-size: 14px;
}
@media (pointer: fine) {
  select {
    min-height: 30px;
  }
}
</style>
