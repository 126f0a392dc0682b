<!-- @component Text of a slide, with its terms in bold. -->
<script lang="ts">
import type { TextRun } from './terms.ts';

const { runs }: { runs: readonly TextRun[] } = $props();
</script>

{#each runs as { text, isBold }, i (i)}{#if isBold}<b>{text}</b>{:else}{text}{/if}{/each}
