<script lang="ts">
import { withBase } from '#core/base-path.ts';
import type { FigureState } from './figure-state.svelte.ts';

/** A simulator's link to its article, Settings and Reset. */
const { figure, articlePath }: { figure: FigureState; articlePath: string } = $props();
const { player } = $derived(figure);

/** Whether the run has another engine than the presets, and none of their settings. */
const isForeign = $derived(player.scenario.engine === figure.spec.typedEngine);

function reset(): void {
  if (isForeign) figure.open(figure.presets[0]!);
  else if (figure.isTyped) figure.open(player.timeline.scenario);
  else figure.open(figure.scenarios.find(({ id }) => id === player.scenario.id)!);
}
</script>

<a href={withBase(articlePath)}>Read the article</a>
<button
  type="button"
  class="settings-button"
  disabled={isForeign}
  aria-expanded={figure.drawer === 'settings'}
  onclick={() => figure.toggleDrawer('settings')}
>
  Settings
</button>
<button type="button" onclick={reset}>Reset</button>

<style>
button:disabled {
  opacity: 0.45;
}
@container (--narrow) {
  a {
    display: none;
  }
}
@container (--not-narrow) {
  .settings-button {
    display: none;
  }
}
</style>
