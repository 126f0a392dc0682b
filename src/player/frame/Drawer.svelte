<script lang="ts">
import type { FigureState } from './figure-state.svelte.ts';

/** Panel below the header that one of its tools has opened. Each is fetched on first use. */
const { figure }: { figure: FigureState } = $props();
const { player } = $derived(figure);
</script>

{#if figure.drawer === 'share'}
  {#await import('../share/Share.svelte') then { default: Share }}
    <Share {figure} />
  {/await}
{:else if figure.drawer === 'more'}
  {#await import('./More.svelte') then { default: More }}
    <More {figure} />
  {/await}
{:else if figure.drawer === 'keys'}
  {#await import('./KeyHelp.svelte') then { default: KeyHelp }}
    <KeyHelp isAlone={figure.isAlone} framed={window.parent !== window} />
  {/await}
{:else if figure.drawer === 'list'}
  {#await import('./FrameList.svelte') then { default: FrameList }}
    <FrameList {player} />
  {/await}
{/if}
