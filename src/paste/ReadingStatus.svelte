<script lang="ts" generics="Result">
import Button from '#drawing/controls/Button.svelte';
import type { TextInput } from './text-input.svelte.ts';

/** Progress or failure of an analysis, shown instead of its answer. */
const { input }: { readonly input: TextInput<Result> } = $props();
</script>

{#if input.progress !== null}
  <p role="status">
    Reading… {Math.round(input.progress * 100)} %
    <Button onclick={() => input.cancel()}>Cancel</Button>
  </p>
{:else if input.failure}
  <p class="failure" role="alert">
    {input.failure}
    <Button onclick={() => input.analyze()}>Try again</Button>
  </p>
{/if}

<style>
.failure {
  color: var(--danger-ink);
}
</style>
