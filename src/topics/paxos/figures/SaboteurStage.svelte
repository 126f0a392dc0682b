<script lang="ts">
import type { StageProps } from '../../../player/stage.ts';
import type { SaboteurEvent, SaboteurState } from '../engine/saboteur/types.ts';
import MessageTable from './MessageTable.svelte';
import RuleQuestion from './RuleQuestion.svelte';
import SaboteurPanel, { type Tool } from './SaboteurPanel.svelte';
import { saboteurView } from './saboteur-view.ts';

/** The reader carries the messages, and says in the end which rule was off. */
const { frame, scenario, controller }: StageProps = $props();
const now = $derived(frame.state as SaboteurState);
const view = $derived(saboteurView(now, frame.events as readonly SaboteurEvent[]));
const over = $derived(view.winners.length > 1);
let tool = $state<Tool>('deliver');
</script>

<MessageTable
  label={scenario.engine.caption(frame.state, frame.events)}
  rows={view.machines}
  lost={over}
  seen={view.seen}
  carry={controller && tool !== 'silence' ? tool : null}
  onmessage={({ message }) => controller?.act({ type: tool, ...(message as object) })}
  onmachine={controller && (({ silent, member }) => controller.act({ type: silent ? 'wake' : 'silence', member }))}
  machines={tool === 'silence'}
  instead={over ? question : undefined}
/>
<SaboteurPanel winners={view.winners} play={controller} bind:tool />

{#snippet question()}
  <RuleQuestion guesses={now.guesses} off={now.spec.board.broken} play={controller} width="44%" />
{/snippet}
