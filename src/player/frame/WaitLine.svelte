<script lang="ts">
import type { Player } from '../player.svelte.ts';

/** Fills its parent while playback holds a frame for its caption. `figure.css` has its styles. */
const { player }: { player: Player } = $props();
const waitMs = $derived(player.narrator.waitMs);
</script>

{#if waitMs}
  {#key player.index}<i class="wait-line" style:animation-duration="{waitMs}ms"></i>{/key}
{/if}
