<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import Toggle from '#drawing/controls/Toggle.svelte';
import { hold } from '#player/motion/hold.svelte.ts';
import { getReplica } from '../../engine/session/references.ts';
import type { SessionState } from '../../engine/session/types.ts';
import { getAuthorStyle } from '../tree/authors.ts';
import type { Editing } from './editing.svelte.ts';

/** The connection switch of one of three authors, and a one-way delivery to each of the others. */
interface Props {
  state: SessionState;
  author: number;
  editing: Editing;
}
const { state: current, author, editing }: Props = $props();
const { authors } = $derived(current.config);
const isOnline = $derived(current.online[author]!);

/** Number of operations that each author lacks and this one has. */
const getUnsent = hold(() => {
  const vectors = authors.map((_, each) => getReplica(current, 0, each).versionVector);
  return vectors.map((other) =>
    vectors[author]!.reduce((sum, count, r) => sum + Math.max(0, count - other[r]!), 0),
  );
});
</script>

<div class="link small-controls" style={getAuthorStyle(author)}>
  <Toggle
    isOn={isOnline}
    disabled={editing.progress !== null}
    ontoggle={() => editing.setOnline(author, !isOnline)}
  >
    <span class="visually-hidden">{authors[author]}</span>
    <span class="status">{isOnline ? 'online' : 'offline'}</span>
  </Toggle>
  <span class="verb" aria-hidden="true">Send to</span>
  {#each authors as name, to (to)}
    {#if to !== author}
      {const count = $derived(getUnsent()[to])}
      <Button
        aria-label="Send {authors[author]}’s operations to {name}"
        title="Operations that {name} lacks: {count}"
        disabled={count === 0 || editing.progress !== null}
        onclick={() => editing.send(author, to)}
      >
        <span class="arrow">→</span><span class="name">{name}</span>
        <span class="initial">{name[0]}</span>
        {#if count}<b>{count > 99 ? '99+' : count}</b>{/if}
      </Button>
    {/if}
  {/each}
</div>

<style>
.link {
  --control-padding: 6px;
  display: flex;
  align-items: center;
  gap: 4px;
  font-size: 14px;
  white-space: nowrap;
}
.link > :global([role='switch']) {
  flex: none;
  flex-direction: row-reverse;
  justify-content: flex-end;
  gap: 4px;
  width: 82px;
  margin-right: auto;
}
.link > :global(.button) {
  display: flex;
  align-items: center;
  justify-content: center;
  gap: 3px;
  min-width: 44px;
  height: 100%;
  min-height: 0;
}
.verb {
  color: var(--soft);
}
b {
  padding: 0 4px;
  border-radius: var(--corner);
  background: var(--own-wash);
  color: var(--own-ink);
  font-size: 13px;
}
.arrow,
.initial {
  display: none;
}
@container editor (width < 365px) {
  .verb,
  .name {
    display: none;
  }
  .arrow,
  .initial {
    display: inline;
  }
}
/* On a small phone, the row also has the author's name and Undo. */
@media (width < 385px) {
  .link > :global([role='switch']) {
    width: 44px;
  }
  .status {
    font-size: 0;
  }
}
@container editor (width < 220px) {
  .link {
    --control-padding: 0px;
    gap: 2px;
  }
  b {
    display: none;
  }
}
</style>
