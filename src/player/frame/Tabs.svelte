<script lang="ts">
import { closeCurrentBranch } from '../close-branch.ts';
import Icon from '../Icon.svelte';
import type { Player } from '../player.svelte.ts';
import { getBranchDetails, getBranchName } from './branch-title.ts';

const { player }: { player: Player } = $props();

/** Scrolls the row of tabs, and not the page, to the selected tab. */
function revealSelected(list: HTMLElement) {
  void player.branch;
  const tab = list.querySelector<HTMLElement>('[aria-selected=true]');
  if (!tab) return;
  const [outer, inner] = [list.getBoundingClientRect(), tab.getBoundingClientRect()];
  // In the middle of the row, the tab has a part of each neighbour beside it.
  if (inner.left < outer.left || inner.right > outer.right)
    list.scrollLeft += inner.left - outer.left - Math.max(0, outer.width - inner.width) / 2;
}

function onkeydown(event: KeyboardEvent) {
  const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
  if (step === 0) return;
  // The key would also scroll the row.
  event.preventDefault();
  const { branches } = player.timeline;
  const at = branches.findIndex((b) => b.id === player.branchId);
  const next = branches[(at + step + branches.length) % branches.length]!;
  player.showBranch(next.id);
  const tabs = (event.currentTarget as HTMLElement).children;
  (tabs[branches.indexOf(next)] as HTMLElement).focus({ preventScroll: true });
}
</script>

<div class="branches dark-band">
  <div
    class="tabs"
    role="tablist"
    aria-label="Branches"
    tabindex="-1"
    {onkeydown}
    {@attach revealSelected}
  >
    {#each player.timeline.branches as branch (branch.id)}
      {@const selected = branch.id === player.branchId}
      {@const name = getBranchName(player.timeline, branch)}
      {@const details = getBranchDetails(player.timeline, branch)}
      <button
        type="button"
        role="tab"
        title={details || undefined}
        style:--letters={name.length}
        aria-selected={selected}
        tabindex={selected ? 0 : -1}
        onclick={() => player.showBranch(branch.id)}
      >
        {#if branch.parent !== null}<Icon name="fork" />{/if}
        {name}
        {#if details}<span class="visually-hidden">({details})</span>{/if}
      </button>
    {/each}
  </div>
  {#if player.branchId !== 0}
    <button
      type="button"
      class="close"
      aria-label="Close this branch"
      title="Close this branch"
      onclick={() => closeCurrentBranch(player)}
    >
      <Icon name="close" />
      {#if player.timeline.branches.length > 2}<span class="object">Close this branch</span>{/if}
    </button>
  {/if}
  {#if player.replacedRuns.canRestore && !player.replacedRuns.canUndo}
    <button type="button" class="earlier" onclick={() => player.replacedRuns.restore()}>
      Restore earlier run
    </button>
  {/if}
</div>

<style>
.branches {
  box-shadow: 0 -1px var(--band);
  display: flex;
  padding: 0 16px 8px;
}
.tabs {
  display: flex;
  gap: 6px;
  overflow-x: auto;
  min-width: 0;
}
button {
  min-height: var(--tab-height, 36px);
  font-size: 13.5px;
  font-weight: 500;
  background: none;
  border: 1px solid transparent;
  border-radius: 0 0 8px 8px;
  padding: 0 12px;
  white-space: nowrap;
  outline-offset: -3px;
  cursor: pointer;
  color: var(--soft);
}
[role='tab'] {
  position: relative;
  border-color: var(--card);
  border-top: 0;
}
[aria-selected='true'] {
  background: var(--card);
  color: var(--ink);
  box-shadow: inset 0 2px var(--accent);
}
.close {
  flex: none;
}
.earlier {
  margin-left: auto;
  color: var(--accent);
  text-decoration: underline;
}
@container (--narrow) {
  .branches {
    padding-inline: 6px;
  }
  .object,
  [role='tab'] :global(svg) {
    display: none;
  }
  /* A shadow marks an edge with more tabs beyond it. At the row's end, a layer that scrolls hides it. */
  .tabs {
    --shadow: color-mix(in oklab, var(--ink) 35%, transparent);
    flex-grow: 1;
    gap: 4px;
    background:
      linear-gradient(to right, var(--band) 50%, transparent) left / 28px 100% local no-repeat,
      linear-gradient(to left, var(--band) 50%, transparent) right / 28px 100% local no-repeat,
      linear-gradient(to right, var(--shadow), transparent) left / 12px 100% no-repeat,
      linear-gradient(to left, var(--shadow), transparent) right / 12px 100% no-repeat;
    scrollbar-width: none;
  }
  /* A title is never cut: a tab shrinks until it has two lines, and then the row scrolls. */
  [role='tab'] {
    min-width: min(100%, var(--letters) * 0.45ch + 6ch);
    padding-inline: 6px;
    font-size: 13px;
    line-height: 1.1;
    white-space: normal;
  }
  .earlier {
    flex: 0 0 76px;
    padding: 0;
    line-height: 1.1;
    white-space: normal;
  }
  .close {
    min-width: 44px;
  }
}
@media (pointer: coarse) {
  button {
    min-height: 44px;
  }
}
@media (forced-colors: active) {
  [aria-selected='true'] {
    text-decoration: underline;
  }
}
</style>
