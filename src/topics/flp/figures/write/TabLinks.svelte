<script lang="ts">
import type { EditorState } from './editor-state.svelte.ts';
import { formatFragment } from './link.ts';
import { TABS } from './tabs.ts';

/** A link to each exercise, with a tick once it has been solved. */
const { editor }: { editor: EditorState } = $props();
</script>

<nav aria-label="Exercises">
  {#each TABS as tab (tab.id)}
    {const isSolved = $derived(editor.isSolved(tab))}
    <a
      href={formatFragment(tab)}
      class={{ solved: isSolved }}
      aria-current={tab === editor.tab ? 'page' : undefined}
    >
      {#if isSolved}<span role="img" aria-label="Solved:">✓</span>{/if}
      {tab.title}
    </a>
  {/each}
</nav>

<style>
nav {
  display: flex;
  gap: 6px;
  margin-bottom: 8px;
}
a {
  display: flex;
  flex: auto;
  align-items: center;
  gap: 5px;
  min-height: 44px;
  padding: 0 12px;
  border: 1.5px solid var(--rule);
  border-radius: 6px;
  color: var(--ink);
  font-size: 15px;
  font-weight: 700;
  line-height: 1.15;
  text-decoration: none;
}
a:hover {
  border-color: var(--ink);
}
.solved {
  border-color: var(--fresh);
  background: var(--c-wash);
  color: var(--fresh-ink);
}
[aria-current] {
  border-color: var(--accent);
  background: var(--accent-wash);
  box-shadow: inset 0 -3px var(--accent);
  color: var(--accent);
}
@container (max-width: 859px) {
  nav {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }
  a {
    padding: 0 8px;
    font-size: 14px;
  }
}
</style>
