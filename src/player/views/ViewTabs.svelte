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
      disabled={!views.areAvailable}
      title={views.areAvailable ? undefined : 'Not available for a typed run'}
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
  flex: 1 0 auto;
  min-width: 44px;
  height: 44px;
  padding: 0;
  border: 0;
  background: none;
  font-size: var(--tab-font, 15px);
  font-weight: var(--tool-weight, 550);
  outline-offset: -4px;
  cursor: pointer;
}
span {
  display: block;
  padding: 1px var(--tab-padding, 12px);
  color: var(--soft);
  line-height: var(--tab-face, 30px);
  box-shadow: inset 0 -1px var(--tab-line, var(--rule));
}
button:disabled {
  opacity: 0.45;
  cursor: default;
}
button:enabled:hover span {
  color: var(--accent);
}
/* Bold type would change the tab's width, and move its neighbours. */
button:enabled[aria-pressed='true'] span {
  color: var(--ink);
  text-shadow: 0.5px 0 currentColor;
  box-shadow: inset 0 -3px var(--accent);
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
