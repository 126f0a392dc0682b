<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import { getStage } from '#player/stage-context.ts';
import { findOldestDelivery } from '../engine/game/course.ts';
import type { gameEngine } from '../engine/game/engine.ts';
import { isRuleOff } from '../engine/spec/broken-rules.ts';
import CardTools, { type Tool } from './board/CardTools.svelte';
import { listAllDeliveries } from './board/card-actions.ts';
import ForceButton from './board/ForceButton.svelte';
import GameBoard from './board/GameBoard.svelte';
import Settings from './simulator/Settings.svelte';

/** The board with every control: the network's faults, crashes, quorums and rules. */
const stage = getStage<typeof gameEngine>();
const { frame, controller } = $derived(stage);
const { config } = $derived(frame.state);

let tool = $state<Tool>('deliver');
const tools = $derived<readonly Tool[]>([
  'deliver',
  'drop',
  'duplicate',
  'preview',
  ...(isRuleOff(config.board, 'prune') ? (['erase'] as const) : []),
]);
</script>

<GameBoard bind:tool panelWidth={280}>
  {#snippet cover()}<ForceButton />{/snippet}
  {#snippet settings()}<Settings {config} {controller} />{/snippet}
</GameBoard>
{#if controller}
  <CardTools {tools} bind:tool>
    <Button
      data-name="deliver-all"
      disabled={!findOldestDelivery(frame.state)}
      onclick={() =>
        controller.actInTurn(listAllDeliveries(frame.state), 'Delivering all messages…')}
    >
      Deliver all
    </Button>
  </CardTools>
{/if}
