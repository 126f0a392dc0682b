<script lang="ts">
import Toggle from '#drawing/controls/Toggle.svelte';
import { createConfig, SYSTEM_TABLE } from '../../engine/systems.ts';
import { SYSTEMS, type SyncConfig } from '../../engine/types.ts';

/** The system, its own safeguard, and the behaviour of the network. */
interface Props {
  config: SyncConfig;
  configure: (config: SyncConfig) => void;
  ontoggledelivery: () => void;
}
const { config, configure, ontoggledelivery }: Props = $props();

/** Each safeguard with the value of its setting that turns it on. */
const SAFEGUARDS = [
  ['dedupe', true, 'Server skips duplicates'],
  ['dropOnAck', false, 'Phones wait for the transaction'],
  ['scan', false, 'Mutations read through an index'],
] as const;
</script>

<div>
  <label>
    System
    <select
      value={config.system}
      onchange={({ currentTarget }) =>
        configure({
          ...createConfig({ system: SYSTEMS[currentTarget.selectedIndex]! }),
          ...(config.isManual && { isManual: true }),
        })}
    >
      {#each SYSTEMS as system (system)}<option value={system}>
          {SYSTEM_TABLE[system].name}
        </option>{/each}
    </select>
  </label>
  {#each SAFEGUARDS as [option, onValue, text] (option)}
    {#if SYSTEM_TABLE[config.system].options.includes(option)}
      <Toggle
        isOn={config[option] === onValue}
        ontoggle={() => configure({ ...config, [option]: !config[option] })}
      >
        {text}
      </Toggle>
    {/if}
  {/each}
  <Toggle isOn={!config.isManual} ontoggle={ontoggledelivery}>
    Deliver messages automatically
  </Toggle>
</div>

<style>
div {
  font-size: 13px;
}
label {
  --control-height: 28px;
  display: flex;
  align-items: center;
  justify-content: space-between;

  @media (pointer: coarse) {
    --control-height: 44px;
  }
}
</style>
