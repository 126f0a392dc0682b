<script lang="ts">
import { onDestroy } from 'svelte';
import { getPictureDescription } from '#drawing/description.svelte.ts';
import { getStage } from '../stage-context.ts';
import {
  createMark,
  type DescriptionParts,
  namePicture,
  sortIntoParts,
} from './description-parts.ts';

/** State of the picture as tables and lists, for screen readers only. */
const { stageElement }: { stageElement: HTMLElement } = $props();
const description = getPictureDescription();
const stage = getStage();

/** Delay after a change, which keeps the work out of a step and limits it during playback. */
const REFRESH_DELAY_MS = 300;

/** Reads the meanings of colours from the legend, which the figure places outside the stage. */
function readLegend(): ReadonlyMap<string, string> {
  const figure = stageElement.closest('.figure') ?? stageElement;
  const samples = figure.querySelectorAll<HTMLElement>('li > i[data-colour], li > i.dashed');
  return new Map(
    [...samples].map((sample) => [
      sample.dataset.colour ?? 'dashed',
      sample.parentElement!.textContent.trim(),
    ]),
  );
}

let parts = $state.raw<DescriptionParts>({ facts: [], lists: [], tables: [] });
let refreshCount = $state(0);
let isDue = true;
// A run that is due reads the sources, and so depends on them. The run after it only waits.
$effect(() => {
  void refreshCount;
  if (!isDue) {
    const timer = setTimeout(() => {
      isDue = true;
      refreshCount += 1;
    }, REFRESH_DELAY_MS);
    return () => clearTimeout(timer);
  }
  isDue = false;
  const mark = createMark(readLegend());
  const next = sortIntoParts(description.sources.map((source) => source(mark)));
  parts = next;
  description.name = namePicture(next, stage.scenario.title);
  return undefined;
});
onDestroy(() => {
  description.name = null;
});
const { facts, lists, tables } = $derived(parts);
</script>

{#if facts.length + lists.length + tables.length > 0}
  <div class="description visually-hidden" role="group" aria-label="State in the diagram">
    {#if facts.length > 0}
      <ul>
        {#each facts as [title, value], i (i)}<li>{title}: {value}</li>{/each}
      </ul>
    {/if}
    {#each tables as [title, [headings, ...rows]], i (i)}
      <table>
        <caption>{title}</caption>
        <thead>
          <tr>
            {#each headings! as heading, column (column)}<th scope="col">{heading}</th>{/each}
          </tr>
        </thead>
        <tbody>
          {#each rows as [name, ...cells], row (row)}
            <tr>
              <th scope="row">{name}</th>
              {#each cells as cell, column (column)}<td>{cell}</td>{/each}
            </tr>
          {/each}
        </tbody>
      </table>
    {/each}
    {#each lists as [title, items], i (i)}
      <p>{title}:</p>
      <ul>
        {#each items as item, place (place)}<li>{item}</li>{/each}
      </ul>
    {/each}
  </div>
{/if}

<style>
.description {
  top: 0;
  left: 0;
  contain: strict;
  -webkit-user-select: none;
  user-select: none;
}
@media print {
  .description {
    display: none;
  }
}
</style>
