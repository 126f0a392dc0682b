<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { SaboteurEvent, SaboteurState } from '../engine/saboteur/types.ts';
import RuleQuestion from './saboteur/RuleQuestion.svelte';
import SaboteurPanel, { type Tool } from './saboteur/SaboteurPanel.svelte';
import { createSaboteurView } from './saboteur/saboteur-view.ts';
import MessageTable from './table/MessageTable.svelte';

/** Figure in which the reader delivers messages and finally guesses the disabled rule. */
const { frame, scenario, controller }: StageProps = $props();
const saboteurState = $derived(frame.state as SaboteurState);
const view = $derived(createSaboteurView(saboteurState, frame.events as readonly SaboteurEvent[]));
const hasDisagreement = $derived(view.winners.length > 1);
let tool = $state<Tool>('deliver');
</script>

<MessageTable
  label={scenario.engine.caption(frame.state, frame.events)}
  rows={view.machines}
  {hasDisagreement}
  gazeTarget={view.activeMember}
  messageAction={controller && tool !== 'silence' ? tool : null}
  onmessage={({ message }) => controller?.act({ type: tool, ...(message as object) })}
  onmachine={controller && (({ isSilent, member }) => controller.act({ type: isSilent ? 'wake' : 'silence', member }))}
  highlightsMachines={tool === 'silence'}
  overlay={hasDisagreement ? question : undefined}
/>
<SaboteurPanel winners={view.winners} {controller} bind:tool />

{#snippet question()}
  <RuleQuestion guesses={saboteurState.guesses} brokenRule={saboteurState.spec.board.broken} {controller} width="44%" />
{/snippet}
