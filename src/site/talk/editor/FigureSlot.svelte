<!-- @component Marks the place of the next added figure, and says how to add one. -->
<script lang="ts">
import { withBase } from '#core/base-path.ts';
import { getSimulatorPath } from '#core/topic.ts';
import { type Editor, getControlId } from './editor.svelte.ts';

const { editor }: { editor: Editor } = $props();

/** IDs and titles of the talk's topics that have a simulator. */
const simulators = $derived(
  Object.entries(editor.simulators).filter(([topic]) =>
    editor.items.some(({ figure }) => figure?.topic === topic),
  ),
);
</script>

<div
  role="group"
  aria-label="Place of the next figure"
  id={getControlId(editor.talk.addsAfter!, 'figure')}
  tabindex="-1"
>
  <p>
    <b>The next figure goes here.</b>
    Play or type your own example in a simulator, and press <b>Embed</b> and then
    <b>Add to my talk</b>. Or take a prepared one from the gallery.
  </p>
  {#each simulators as [topic, title] (topic)}
    <a class="button main" href={withBase(getSimulatorPath(topic))}>Simulator: {title}</a>
  {:else}
    <a class="button main" href={withBase('/simulators/')}>Simulators</a>
  {/each}
  <a class="button" href={withBase('/figures/')}>Gallery</a>
  <button type="button" class="button" onclick={() => editor.markPlace(undefined)}>Cancel</button>
</div>

<style>
div {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  margin: 6px 8px;
  padding: 10px 12px 12px;
  border: 2px dashed var(--accent);
  border-radius: 8px;
}
p {
  flex: 1 0 100%;
  margin: 0;
}
</style>
