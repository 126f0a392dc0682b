<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { boardEngine } from '../engine/board/board-engine.ts';
import { boardScenarios } from '../scenarios/board.ts';
import { getDisabledRule } from '../workers/search-config.ts';
import BoardStage from './BoardStage.svelte';

/** The board, with an exhaustive search that is loaded on demand. */
const props: StageProps<typeof boardEngine> = $props();
let isSearchOpen = $state(false);
/** Whether the search is offered; challenges have none. */
const canSearch = $derived(
  props.controller && boardScenarios.some(({ id }) => id === props.scenario.id),
);
</script>

<BoardStage {...props} settings={canSearch ? search : undefined} />

{#snippet search()}
  {#if isSearchOpen}
    {#await import('./SearchPanel.svelte') then { default: SearchPanel }}
      <SearchPanel
        initialRule={getDisabledRule(props.scenario.config)}
        open={props.controller!.open}
      />
    {/await}
  {:else}
    <button type="button" onclick={() => (isSearchOpen = true)}>Check all states</button>
  {/if}
{/snippet}
