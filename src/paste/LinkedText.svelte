<script lang="ts">
/** Advice in which each `<URL>` is a link. */
const { text }: { text: string } = $props();
const parts = $derived(text.split(/<(https:\/\/[^\s>]+)>/));
</script>

{#each parts as part, i}
  {#if i % 2}<a href={part} target="_blank" rel="noreferrer">{part}</a>{:else}{part}{/if}
{/each}
