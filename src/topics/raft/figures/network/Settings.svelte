<script lang="ts">
import type { StageController } from '#player/stage.ts';
import RulesButton from '#player/views/RulesButton.svelte';
import type { networkEngine } from '../../engine/network/engine.ts';
import { RULE_TEXTS } from '../../engine/network/rule-texts.ts';
import {
  NETWORK_RULES,
  type NetworkConfig,
  type NetworkState,
} from '../../engine/network/types.ts';

/** Delivery mode, which changes at the current frame, the number of servers, and the rules. */
interface Props {
  network: NetworkState;
  controller: StageController<typeof networkEngine> | undefined;
}
const { network, controller }: Props = $props();
const { config, hasTimers } = $derived(network);
const configure = (change: Partial<NetworkConfig>): void =>
  controller?.configure?.({ ...config, ...change });
</script>

<label>
  Deliver messages
  <select
    value={hasTimers ? 'timers' : 'hand'}
    onchange={({ currentTarget }) =>
      controller?.act({ type: 'timers', isOn: currentTarget.value === 'timers' })}
  >
    <option value="hand">by hand</option>
    <option value="timers">with timers</option>
  </select>
</label>
<label>
  Servers
  <select
    value={config.servers}
    onchange={({ currentTarget }) => configure({ servers: Number(currentTarget.value) })}
  >
    {#each [3, 5] as count (count)}<option value={count}>{count}</option>{/each}
  </select>
</label>
<RulesButton count={NETWORK_RULES.length} off={config.broken ? [RULE_TEXTS[config.broken]] : []} />

<style>
label {
  --control-height: 28px;
  display: flex;
  align-items: center;
  justify-content: space-between;
  margin-bottom: 4px;

  @media (pointer: coarse) {
    --control-height: 44px;
  }
}
</style>
