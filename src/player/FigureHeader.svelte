<script lang="ts" module>
/** Panel that is open below a figure's header; `null` if none is. */
export type HeaderPanel = 'share' | 'more' | 'list' | 'keys' | 'formal' | null;
</script>

<script lang="ts">
import type { AnyScenario } from '#core/engine.ts';
import Icon from './Icon.svelte';
import type { Player } from './player.svelte.ts';
import ScenarioMenu from './ScenarioMenu.svelte';

interface Props {
  player: Player;
  number: number | undefined;
  title: string;
  scenarios: readonly AnyScenario[];
  panel: HeaderPanel;
  hasFormalView: boolean;
  expanded: boolean;
  comparing: boolean;
  /** Whether there is no other branch to compare with. */
  isOnlyBranch: boolean;
  onscenario: (scenario: AnyScenario) => void;
  onpanel: (panel: 'share' | 'more' | 'formal') => void;
  oncompare: () => void;
  onexpand: () => void;
}
const p: Props = $props();
</script>

<header>
  <p class="name">
    {#if p.number}<span class="number">Figure {p.number}</span>{/if}
    <strong>{p.title}</strong>
  </p>
  <div class="tools">
    <span class="wide menu">
      <ScenarioMenu player={p.player} scenarios={p.scenarios} onscenario={p.onscenario} />
    </span>
    <button
      class="wide"
      type="button"
      aria-pressed={p.comparing}
      disabled={p.isOnlyBranch}
      title={p.isOnlyBranch
        ? 'Try a what-if first: there is nothing to compare with yet.'
        : undefined}
      onclick={p.oncompare}
    >
      Compare
    </button>
    {#if p.hasFormalView}
      <button
        class="wide"
        type="button"
        aria-expanded={p.panel === 'formal'}
        onclick={() => p.onpanel('formal')}
      >
        Formal
      </button>
    {/if}
    <button type="button" aria-expanded={p.panel === 'share'} onclick={() => p.onpanel('share')}>
      Share
    </button>
    <button class="wide" type="button" aria-pressed={p.expanded} onclick={p.onexpand}>
      {p.expanded ? 'Shrink' : 'Expand'}
    </button>
    <button
      type="button"
      class="more"
      aria-label="More"
      aria-expanded={p.panel === 'more'}
      onclick={() => p.onpanel('more')}
    >
      <Icon name="more" />
    </button>
  </div>
</header>

<style>
header {
  display: flex;
  align-items: center;
  gap: 8px 16px;
  min-height: 60px;
  padding: 6px 18px 0 30px;
}
.name {
  margin: 0 auto 0 0;
  font-size: 17px;
  min-width: 0;
}
.number {
  color: var(--soft);
  margin-right: 10px;
}
strong {
  font-family: var(--display);
  font-weight: 800;
  letter-spacing: -0.02em;
}
.tools {
  display: flex;
  align-items: center;
  gap: 2px;
}
.menu {
  margin-right: 8px;
}
button {
  min-height: 44px;
  padding: 0 12px;
  border: 0;
  border-radius: 6px;
  background: none;
  color: var(--ink);
  font-size: 16px;
  font-weight: 650;
  cursor: pointer;
}
.more {
  min-width: 44px;
}
button:hover:not(:disabled),
button[aria-expanded='true'],
button[aria-pressed='true'] {
  color: var(--accent);
}
button:disabled {
  opacity: 0.55;
  cursor: default;
}
/* The name has priority; the hidden tools are also in the More panel. */
@container (max-width: 899px) {
  .wide:not(.menu) {
    display: none;
  }
}
@container (max-width: 699px) {
  header {
    padding-left: 18px;
  }
  .wide {
    display: none;
  }
}
@media print {
  .tools {
    display: none;
  }
  header {
    min-height: 0;
  }
}
/* Without JavaScript there is nothing that these could do. */
:global(html:not([data-js])) .tools {
  display: none;
}
</style>
