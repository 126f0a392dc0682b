<script lang="ts">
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

<section aria-label={name}>
  <header>
    <h3>{name}</h3>
    <button type="button" onclick={remove}>Remove device</button>
  </header>
  {#each settings as { title, choices } (title)}
    <div class="setting" role="group" aria-label={title}>
      <span>{title}</span>
      <span class="choices">
        {#each choices as { label, isSelected, config } (label)}
          <button
            type="button"
            aria-pressed={isSelected}
            onclick={() => isSelected || change(config)}
          >
            {label}
          </button>
        {/each}
      </span>
    </div>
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
header,
.setting {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 4px 12px;
}
.choices {
  display: flex;
  border-radius: 6px;
  background: var(--well);
}
.choices button {
  min-height: 36px;
  border: 0;
  background: none;
  font-weight: 600;
}
.choices [aria-pressed='true'] {
  background: var(--tile);
  color: var(--eye);
}
@media (pointer: coarse) {
  .choices button {
    min-height: 44px;
  }
}
@container (max-width: 559px) {
  .setting {
    flex-wrap: wrap;
  }
  .choices button {
    padding: 0 10px;
  }
}
</style>
