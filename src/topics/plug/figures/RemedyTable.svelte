<script lang="ts">
import { REMEDY_LABELS, type Remedy, type RemedyId } from '../engine/remedies.ts';

/** Remedies with their results. */
interface Props {
  remedies: readonly Remedy[];
  selected: RemedyId | null;
  /** Absent in print and without JavaScript. */
  onselect: ((id: RemedyId) => void) | undefined;
}
const { remedies, selected, onselect }: Props = $props();
</script>

<div class="remedies" role="group" aria-label="Fixes">
  {#if remedies.length > 0}
    <div class="head"><b>What would fix it?</b><span>corrupt</span><span>durable</span></div>
    {#if remedies.length > 1}
      <div class="head second" aria-hidden="true">
        <b></b><span>corrupt</span><span>durable</span>
      </div>
    {/if}
  {/if}
  {#each remedies as { id, analysis: { damagedCount, total, guarantees, reliesOnFlush } } (id)}
    <svelte:element
      this={onselect ? 'button' : 'div'}
      class="remedy has-content"
      {...onselect && {
        type: 'button',
        'aria-pressed': id === selected,
        onclick: () => onselect(id),
      }}
    >
      <span>{REMEDY_LABELS[id]}</span>
      {#if reliesOnFlush && damagedCount === 0}
        <b class="count bad unreliable">not reliably</b>
      {:else}
        <b class={['count', { bad: damagedCount > 0 }]}>{damagedCount} of {total}</b>
        <span>{guarantees.durable}</span>
      {/if}
    </svelte:element>
  {/each}
</div>

<style>
.head,
.remedy {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 4.6em 4em;
  align-items: center;
  gap: 6px;
  width: 100%;
  padding: 0 4px;
  line-height: 1.1;
  text-align: end;
}
:is(.head, .remedy) > :first-child {
  text-align: start;
}
.head {
  min-height: 26px;
}
.head span {
  color: var(--soft);
}
.remedy {
  min-height: 44px;
  border: 0;
  border-top: 1px solid var(--rule);
  border-radius: 0;
  background: none;
  color: var(--ink);
  font: 600 1em / 1.1 var(--sans);
}
.remedy:is(button) {
  cursor: pointer;
}
.remedy:is(button:hover, [aria-pressed='true']) {
  background: var(--accent-wash);
}
.remedy[aria-pressed='true'] {
  box-shadow: inset 0 0 0 2px var(--ink);
}
.count {
  color: var(--fresh-ink);
  white-space: nowrap;
}
.count.bad {
  color: var(--danger-ink);
}
.unreliable {
  grid-column: span 2;
}
.second {
  display: none;
}
@container (width >= 640px) {
  .remedies:has(.second) {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    column-gap: 20px;
  }
  .second {
    display: grid;
  }
}
</style>
