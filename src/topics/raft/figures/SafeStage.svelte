<script lang="ts">
import type { StageProps } from '../../../player/stage.ts';
import { boardScenarios } from '../board-scenarios.ts';
import { ruleOffIn } from '../checked.ts';
import BoardStage from './BoardStage.svelte';

/** The board, and a search of every position there is, fetched when it is asked for. */
const props: StageProps = $props();
let asked = $state(false);
/** A game is searched by its player. */
const offered = $derived(
  props.controller && boardScenarios.some(({ id }) => id === props.scenario.id),
);
</script>

<BoardStage {...props}>
  {#snippet more()}
    {#if offered && asked}
      {#await import('./EveryPosition.svelte') then { default: EveryPosition }}
        <EveryPosition off={ruleOffIn(props.scenario.config)} open={props.controller!.open} />
      {/await}
    {:else if offered}
      <button type="button" onclick={() => (asked = true)}>Check every position</button>
    {/if}
  {/snippet}
</BoardStage>
