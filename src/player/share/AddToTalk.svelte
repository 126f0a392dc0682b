<script lang="ts">
import { getSiteUrl } from '../page-url.ts';
import { type AddResult, addToMyTalk } from '../talk/talk-edits.ts';
import type { SharedRun } from './shared-run.svelte.ts';
import { createTalkItems, listTalkStops } from './talk-items.ts';

const { run }: { run: SharedRun } = $props();

const plan = $derived.by(() => {
  if (run.selection.isAsking) return 'One slide for each question.';
  const stops = listTalkStops(run);
  if (stops.length === 1) return `One slide with frame ${stops[0]}. Tick others below.`;
  const slide = `One slide with ${stops.length} stops, from frame ${stops[0]} to ${stops.at(-1)}.`;
  return run.hasChosenFrames ? slide : `${slide} Or tick your own below.`;
});
let result = $state<AddResult & { readonly plan: string }>();

function add(): void {
  result = { plan, ...addToMyTalk(createTalkItems(run)) };
}
</script>

<div>
  <button type="button" class="button" onclick={add}>Add to my talk</button>
  <p class="hint">
    <span aria-live="polite">{result?.plan === plan ? result.message : plan}</span>
    {#if result}
      <a href={getSiteUrl(result.path).href} target="_blank">Open my talk</a>
    {/if}
  </p>
</div>

<style>
div {
  display: flex;
  align-items: center;
  gap: 10px;
  margin-bottom: 8px;
  padding: 0 28px 8px 0;
  border-bottom: 1px solid var(--rule);
}
p {
  margin: 0;
}
</style>
