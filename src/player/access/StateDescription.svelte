<script lang="ts">
import { onDestroy } from 'svelte';
import { on } from 'svelte/events';
import { getPictureDescription } from '#drawing/description.svelte.ts';
import { getStage } from '../stage-context.ts';
import {
  createMark,
  type DescriptionParts,
  namePicture,
  sortIntoParts,
} from './description-parts.ts';
import { foldSide, offerSkip } from './reading-form.ts';

/** State of the picture as tables and lists, for screen readers only. */
interface Props {
  stageElement: HTMLElement;
  /** Whether the description, the state panel and the legend are spoken only on request. */
  isBrief: boolean;
}
const { stageElement, isBrief }: Props = $props();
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
  void stage.frame;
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

let isRequested = $state(false);
const isFolded = $derived(isBrief && !isRequested);
$effect(() => {
  if (!isFolded) return undefined;
  const figure = stageElement.parentElement!;
  const unfold = foldSide(figure);
  // A keyboard can enter the state panel to scroll it.
  const stop = on(figure, 'focusin', ({ target }) => {
    if ((target as Element).matches('.state')) isRequested = true;
  });
  return () => {
    unfold();
    stop();
  };
});
$effect(() => {
  // Any step can add a control, and each refresh follows a step.
  void parts;
  offerSkip(stageElement.parentElement!, isBrief);
});
</script>

{#if isBrief}
  <!-- It has no content, since it also opens the state panel. Tab skips it, since it is invisible. -->
  <details class="description visually-hidden" bind:open={isRequested}>
    <summary tabindex="-1">Full description</summary>
  </details>
{/if}
{#if !isFolded && facts.length + lists.length + tables.length > 0}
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
:global(.figure > .skip-to-bar) {
  position: absolute;
  z-index: 6;
  padding: 10px 16px;
  border: 0;
  background: var(--board);
  color: var(--accent);
  font-weight: 650;
  outline-offset: -4px;
}
:global(.figure > .skip-to-bar:focus)::before {
  content: attr(aria-label);
}
:global(.figure > .skip-to-bar:not(:focus)) {
  clip-path: inset(50%);
}
@media print {
  .description,
  :global(.figure > .skip-to-bar) {
    display: none;
  }
}
</style>
