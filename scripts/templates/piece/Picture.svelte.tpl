<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { getName, type ringEngine } from './engine.ts';

/** The nodes in a row, with the baton below its holder. */
const stage = getStage<typeof ringEngine>();
const { frame } = $derived(stage);
const { nodes, holder, beeps } = $derived(frame.state);
const getX = (node: number) => toPercent((node + 0.5) / nodes);
const actions = [[{ type: 'beep' }], [{ type: 'pass' }]] as const;

describePicture(() => ({ 'Holder of the baton': getName(holder) }));
</script>

<Stage height={250} isPanelBrief>
  {#snippet picture()}
    {#each { length: nodes }, node (node)}
      <svg x={getX(node)} y="116" overflow="visible">
        <text class="strong" y="-92" text-anchor="middle">{getName(node)}</text>
        <Machine width={84} />
      </svg>
    {/each}
    <SharedElement name="baton" x={getX(holder)} y={226}>
      <rect x="-42" y="-12" width="84" height="24" rx="12" />
    </SharedElement>
  {/snippet}
  {#snippet panel()}
    <Moves {actions} columns={2} />
    <table>
      <thead><tr><th scope="col">Name</th><th scope="col">Beeps</th></tr></thead>
      <tbody>
        {#each beeps as count, node (node)}
          <tr><td>{getName(node)}</td><td>{count}</td></tr>
        {/each}
      </tbody>
    </table>
  {/snippet}
  {#snippet legend()}<Legend colours={[['active', 'the baton']]} />{/snippet}
</Stage>

<style>
rect {
  fill: var(--active);
  stroke: var(--active-line);
}
</style>
