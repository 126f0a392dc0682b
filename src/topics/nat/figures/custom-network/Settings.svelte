<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import Switch from '#drawing/controls/Switch.svelte';
import type { DeviceSetting } from '../../engine/custom-network/settings.ts';
import type { PairConfig } from '../../engine/pair.ts';

/** Panel with the settings of one device. */
interface Props {
  name: string;
  settings: readonly DeviceSetting[];
  change: (config: PairConfig) => void;
  remove: () => void;
}
const { name, settings, change, remove }: Props = $props();
</script>

<section class="small-controls" aria-label={name}>
  <header>
    <h3>{name}</h3>
    <Button isHarmful onclick={remove}>Remove device</Button>
  </header>
  {#each settings as { title, choices } (title)}
    <Switch
      label={title}
      labelPlace="column"
      options={choices.map((choice) => [choice, choice.label] as const)}
      value={choices.find(({ isSelected }) => isSelected)}
      onchange={(choice) => choice?.isSelected === false && change(choice.config)}
    />
  {:else}
    <p>
      The bridge is a NAT: it gives the container a private address, and drops unsolicited inbound
      packets.
    </p>
  {/each}
</section>

<style>
section {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 410px), 1fr));
  gap: 4px 32px;
  margin-bottom: 12px;
  padding: 8px 14px;
  border-radius: 6px;
  background: var(--card);
  box-shadow: 0 0 0 2px var(--accent);
}
header {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 4px 12px;
}
</style>
