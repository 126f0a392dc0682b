<script lang="ts">
import { REQUIREMENT_TEXTS } from '../../engine/custom/exercises/exercises.ts';
import type { Grade } from '../../engine/custom/exercises/grade.ts';
import type { RequirementId } from '../../engine/custom/exercises/requirements.ts';

/** The requirements of an exercise, each with its result and the extent of its check. */
interface Props {
  requirements: readonly RequirementId[];
  /** Grade of the code in the editor; `undefined` if that code has not been checked. */
  grade: Grade | undefined;
}
const { requirements, grade }: Props = $props();

const MARKS = {
  met: ['✓', 'Met'],
  violated: ['✕', 'Violated'],
  unproved: ['?', 'Not proved'],
  unchecked: ['–', 'Not checked'],
} as const;

function getStatus(index: number): keyof typeof MARKS {
  if (!grade || index > grade.notes.length) return 'unchecked';
  return index < grade.notes.length || grade.status === 'solved' ? 'met' : grade.status;
}
</script>

{#snippet list()}
  <ul>
    {#each requirements as id, i (id)}
      {const status = $derived(getStatus(i))}
      <li data-status={status}>
        <b role="img" aria-label="{MARKS[status][1]}:">{MARKS[status][0]}</b>
        <span>{REQUIREMENT_TEXTS[id]}</span>
        <small>{grade?.notes[i] ?? (status === 'unproved' ? 'not proved' : '')}</small>
      </li>
    {/each}
  </ul>
{/snippet}

<div class="checklist">
  {#if grade?.status === 'solved'}
    <details>
      <summary>All {requirements.length} requirements are met</summary>
      {@render list()}
    </details>
  {:else}
    <h3>To solve this exercise</h3>
    {@render list()}
  {/if}
</div>

<style>
.checklist {
  padding: 7px 12px;
  border-radius: 4px;
  background: var(--card);
  font-size: 15px;
  line-height: 21px;
}
summary {
  margin-block: -7px;
  padding-block: 7px;
  color: var(--fresh-ink);
  cursor: pointer;
}
@media (pointer: coarse) {
  summary {
    padding-block: 12px;
  }
}
summary,
h3 {
  font: 700 15px / 21px var(--sans);
  letter-spacing: 0;
}
ul {
  margin: 0;
  padding: 0;
  list-style: none;
}
li {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 6px;
  padding-left: 20px;
}
b {
  width: 14px;
  margin-left: -20px;
  text-align: center;
}
span {
  max-width: 100%;
}
small {
  margin-left: auto;
  color: var(--soft);
  font-size: 13px;
  font-weight: 400;
}
[data-status='met'] b {
  color: var(--fresh-ink);
}
[data-status='violated'],
[data-status='unproved'] {
  color: var(--danger-ink);
  font-weight: 700;
}
@container (max-width: 559px) {
  .checklist {
    padding-inline: 8px;
    font-size: 14px;
    line-height: 19px;
  }
  small:not(:empty) {
    flex-basis: 100%;
    font-size: 12px;
    line-height: 14px;
  }
}
</style>
