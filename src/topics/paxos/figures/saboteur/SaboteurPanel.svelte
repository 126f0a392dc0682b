<script lang="ts" module>
export type Tool = 'deliver' | 'copy' | 'lose' | 'silence';
</script>

<script lang="ts">
import Value from '#drawing/Value.svelte';
import type { StageController } from '#player/stage.ts';
import type { saboteurEngine } from '../../engine/saboteur/engine.ts';
import { getValueColour } from '../colours.ts';
import Tools from '../table/Tools.svelte';

/** Tool selector, and the values chosen so far. */
interface Props {
  winners: readonly number[];
  controller: StageController<typeof saboteurEngine> | undefined;
  tool: Tool;
}
let { winners, controller, tool = $bindable() }: Props = $props();
const TOOLS = { deliver: 'Deliver', copy: 'Duplicate', lose: 'Drop', silence: 'Pause' } as const;
</script>

<div class="row">
  <Tools
    tools={TOOLS}
    bind:tool
    label="What to do with what you press"
    disabled={!controller || winners.length > 1}
  />
  <p class="goal">
    <span class="visually-hidden">Chosen values: {winners.length} of 2</span>
    {#each [0, 1] as place (place)}
      <svg viewBox="-20 -20 40 40" width="40" height="40" aria-hidden="true">
        <circle class:won={winners[place] !== undefined} r="18" />
        {#if winners[place] !== undefined}<Value
            colour={getValueColour(winners[place]!)}
            size={20}
          />{/if}
      </svg>
    {/each}
  </p>
</div>

<style>
.row {
  display: flex;
  margin: 6px 0;
  align-items: center;
  justify-content: space-between;
  gap: 8px;
}
.goal {
  display: flex;
  gap: 6px;
  margin: 0;
}
circle {
  fill: none;
  stroke: var(--edge);
  stroke-width: 2;
  stroke-dasharray: 3 5;
}
circle.won {
  stroke: var(--ink);
  stroke-dasharray: none;
}
</style>
