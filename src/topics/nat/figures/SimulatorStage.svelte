<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import { PEER_IDS } from '../engine/pair.ts';
import type { TraversalAction, traversalEngine } from '../engine/traversal/engine.ts';
import type { TraversalConfig } from '../engine/traversal/types.ts';
import { getFullCast } from './network/cast.ts';
import MappingTables from './network/MappingTables.svelte';
import NatTypes from './network/NatTypes.svelte';
import NetworkLegend from './network/NetworkLegend.svelte';
import NetworkPicture from './network/NetworkPicture.svelte';
import { createTables } from './network/tables.ts';
import Controls from './simulator/Controls.svelte';
import { press } from './simulator/controls.ts';
import RulesPanel from './simulator/RulesPanel.svelte';

/** The whole network with both mapping tables, and controls for everything that a reader can do. */
const stage = getStage<typeof traversalEngine>();
const { frame, frames, controller } = $derived(stage);

/** One entry each for the STUN server, the other peer and the relay. */
const ROW_COUNT = 3;

const initial = $derived(frames[0]!.state);
const cast = $derived(getFullCast(initial));
const rowCount = $derived(cast.turn ? 2 : ROW_COUNT);
const tables = $derived(createTables(frames, frame.index, cast, rowCount));
let showsRules = $state(false);

function onpress(action: TraversalAction): void {
  if (controller) press(controller, stage, action);
}
const onchange = (config: TraversalConfig): void => controller?.configure?.(config);

/** Scrolls the rules clear of the caption and the bar. An embedded figure never scrolls its host. */
function reveal(rules: HTMLElement): void {
  if (window.parent === window) rules.scrollIntoView({ block: 'nearest' });
}
</script>

<NetworkPicture
  {frames}
  index={frame.index}
  {cast}
  {panel}
  isPanelBrief
  onact={controller && onpress}
  settings={controller && settings}
/>
<div class="tables">
  <MappingTables
    {tables}
    {rowCount}
    onexpire={controller && ((device, row) => onpress({ type: 'expire', device, row }))}
  />
</div>
<div class="key"><NetworkLegend /></div>

{#snippet panel()}<div class="small-controls"><Controls {frame} {onpress} /></div>{/snippet}

{#snippet settings()}
  <div class="small-controls">
    <NatTypes config={initial.config} sides={PEER_IDS} {onchange} />
    <p>A change repeats your run. {cast.turn ? '' : 'TURN is a preset.'}</p>
    <details bind:open={showsRules}>
      <summary>Mapping and filtering rules</summary>
      {#if showsRules}
        <div class="rules" {@attach reveal}><RulesPanel config={initial.config} {onchange} /></div>
      {/if}
    </details>
  </div>
{/snippet}

<style>
.tables {
  margin-top: 4px;
}
.rules {
  scroll-margin-bottom: calc(var(--bar-height, 0px) + 90px);
}
.key {
  margin-top: 6px;
}
p {
  margin: 2px 0 0;
  color: var(--soft);
  font-size: 13px;
}
summary {
  margin-bottom: -4px;
  line-height: 24px;
  color: var(--accent);
  cursor: pointer;
}
@media (pointer: coarse) {
  summary {
    line-height: 44px;
  }
}
@container (max-width: 559px) {
  .key {
    margin-top: 2px;
  }
  .key :global(ul) {
    gap: 0 10px;
    font-size: 12px;
  }
}
</style>
