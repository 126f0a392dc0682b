<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { saboteurEngine } from '../engine/saboteur/engine.ts';
import RuleQuestion from './saboteur/RuleQuestion.svelte';
import SaboteurPanel, { type Tool } from './saboteur/SaboteurPanel.svelte';
import { createSaboteurView } from './saboteur/saboteur-view.ts';
import MessageTable from './table/MessageTable.svelte';

/** Figure in which the reader delivers messages and finally guesses the disabled rule. */
const stage = getStage<typeof saboteurEngine>();
const { frame, controller } = $derived(stage);
const saboteurState = $derived(frame.state);
const view = $derived(createSaboteurView(saboteurState, frame.events));
const hasDisagreement = $derived(view.winners.length > 1);
let tool = $state<Tool>('deliver');
</script>

<MessageTable
  rows={view.machines}
  {hasDisagreement}
  gazeTarget={view.activeMember}
  messageAction={controller && tool !== 'silence' ? tool : null}
  onmessage={({ message }) => tool !== 'silence' && controller?.act({ type: tool, ...message })}
  onmachine={controller &&
    (({ isSilent, member }) => controller.act({ type: isSilent ? 'wake' : 'silence', member }))}
  highlightsMachines={tool === 'silence'}
  overlay={hasDisagreement ? question : undefined}
/>
<SaboteurPanel winners={view.winners} {controller} bind:tool />

{#snippet question()}
  <RuleQuestion
    guesses={saboteurState.guesses}
    brokenRule={saboteurState.spec.board.broken}
    {controller}
    width="44%"
  />
{/snippet}
