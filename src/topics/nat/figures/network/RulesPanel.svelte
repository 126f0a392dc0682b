<script lang="ts">
import { getDeviceBehavior, type PairConfig, type PeerId } from '../../engine/pair.ts';
import { AXES, type AxisSetting, listEditableAxes } from '../../engine/traversal/axes.ts';

/** Editor for the behavior axes of each side's device. */
interface Props {
  config: PairConfig;
  sides: readonly PeerId[];
  onset: (setting: AxisSetting) => void;
}
const { config, sides, onset }: Props = $props();
</script>

<div class="axes">
  {#each sides as side (side)}
    {@const rules = getDeviceBehavior(config, side)}
    <fieldset>
      <legend>In front of {side.toUpperCase()}</legend>
      {#each listEditableAxes(config, side) as axis (axis)}
        <label>
          <span>{AXES[axis].title}</span>
          <select
            value={rules?.[axis]}
            onchange={(event) => onset({ side, axis, value: event.currentTarget.value })}
          >
            {#each Object.entries(AXES[axis].values) as [value, label] (value)}
              <option {value}>{label}</option>
            {/each}
          </select>
        </label>
      {/each}
    </fieldset>
  {/each}
</div>

<style>
.axes {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 330px), 1fr));
  gap: 10px 28px;
  margin-top: 4px;
  font-size: 14px;
}
fieldset {
  display: grid;
  gap: 6px;
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}
legend {
  padding: 0 0 6px;
  font-weight: 650;
}
label {
  display: grid;
  grid-template-columns: 1fr 190px;
  align-items: center;
  gap: 10px;
  color: var(--soft);
}
</style>
