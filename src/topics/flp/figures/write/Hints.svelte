<script lang="ts">
import { tick } from 'svelte';
import Button from '#drawing/controls/Button.svelte';
import type { Exercise } from '../../engine/custom/exercises/exercises.ts';

/** The hints of an exercise, one at a time, and the missing lines of its solution. */
interface Props {
  exercise: Exercise;
  onload: (solution: string) => void;
}
const { exercise, onload }: Props = $props();
let shownCount = $state(1);
let showsSolution = $state(false);
let buttons = $state() as HTMLElement;
const hasMore = $derived(!showsSolution && shownCount < exercise.hints.length);

function removeIndentation(code: string): string {
  const [indentation] = /^ */.exec(code)!;
  return code.replace(new RegExp(`^${indentation}`, 'gm'), '');
}

async function reveal(): Promise<void> {
  if (hasMore) shownCount += 1;
  else showsSolution = !showsSolution;
  await tick();
  buttons.scrollIntoView({ block: 'nearest' });
}
</script>

<div class="hints">
  <div aria-live="polite">
    {#if showsSolution}
      <p>
        In place of {exercise.answers.length > 1 ? 'the two “To do” lines' : '“To do”'}, one
        solution has:
      </p>
      {#each exercise.answers as answer (answer)}<pre>{removeIndentation(answer)}</pre>{/each}
    {:else}
      <ol>
        {#each exercise.hints.slice(0, shownCount) as hint (hint)}
          <li>
            {#each hint.split('`') as part, i (i)}{#if i % 2}<code>
                  {part}
                </code>{:else}{part}{/if}{/each}
          </li>
        {/each}
      </ol>
    {/if}
  </div>
  <div class="buttons" bind:this={buttons}>
    <Button onclick={reveal}>
      {hasMore ? 'Next hint' : showsSolution ? 'Back to the hints' : 'Show a solution'}
    </Button>
    {#if showsSolution}
      <Button onclick={() => onload(exercise.solution)}>Put it in the editor</Button>
    {/if}
  </div>
  {#if showsSolution}<p class="note">Your own code is kept, and you can restore it.</p>{/if}
</div>

<style>
.hints {
  font-size: 15px;
  line-height: 1.4;
}
ol {
  margin: 0;
  padding-left: 22px;
}
li,
p,
pre {
  margin: 0 0 8px;
}
code,
pre {
  font: 13.5px / 1.45 var(--mono);
}
code {
  font-weight: 650;
}
pre {
  padding: 6px 10px;
  border-left: 3px solid var(--fresh);
  background: var(--paper);
  white-space: pre-wrap;
}
.buttons {
  display: flex;
  flex-wrap: wrap;
  gap: 7px;
}
.note {
  margin: 6px 0 0;
  color: var(--soft);
  font-size: 14px;
}
</style>
