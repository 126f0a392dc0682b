<script lang="ts">
import { VIEW_TITLES } from './view.ts';
import type { ViewState } from './view-state.svelte.ts';

/** Tabs for the picture and the views. They are plain buttons, so the arrow keys still step. */
const { views, pictureName }: { views: ViewState; pictureName: string } = $props();
</script>

<div class="view-tabs" role="group" aria-label="View">
  <button type="button" aria-pressed={views.selected === null} onclick={() => views.show(null)}>
    <span>{pictureName}</span>
  </button>
  {#each views.names as name (name)}
    <button
      type="button"
      data-show={name}
      aria-pressed={views.selected === name}
      onpointerenter={() => views.preload(name)}
      onclick={() => views.show(name)}
    >
      <span>{VIEW_TITLES[name]}</span>
    </button>
  {/each}
</div>

<style>
.view-tabs {
  display: flex;
  flex: none;
}
/* A button is higher than its face, to be a touch target. */
button {
  flex: 1 1 auto;
  height: 44px;
  padding: 0;
  border: 0;
  background: none;
  font-size: var(--tab-font, 15px);
  font-weight: 650;
  outline-offset: -4px;
  cursor: pointer;
}
span {
  display: block;
  padding: 0 var(--tab-padding, 12px);
  border: 1px solid var(--edge);
  background: var(--card);
  line-height: var(--tab-face, 30px);
}
button + button span {
  border-left: 0;
}
button:first-child span {
  border-radius: 6px 0 0 6px;
}
button:last-child span {
  border-radius: 0 6px 6px 0;
}
button:hover span {
  background: var(--accent-wash);
}
button[aria-pressed='true'] span {
  border-color: var(--accent);
  background: var(--accent);
  color: var(--on-accent);
}
@media (forced-colors: active) {
  [aria-pressed='true'] span {
    text-decoration: underline;
  }
}
@media print {
  .view-tabs {
    display: none;
  }
}
:global(html:not([data-js])) .view-tabs {
  display: none;
}
</style>
