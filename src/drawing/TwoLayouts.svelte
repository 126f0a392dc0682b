<script lang="ts">
import { flushSync, type Snippet } from 'svelte';
import { on } from 'svelte/events';
import type { Layout } from './fitted.ts';
import { findHiddenLayout, getUnhydratedLayout } from './hidden-layout.ts';
import { STEP_START } from './step-start.ts';

/** Part of a picture that is drawn once for wide figures and once for phones. CSS shows one. */
interface Props {
  /** The two drawings must have different shared IDs, for example by starting with `layout`. */
  children: Snippet<[layout: Layout]>;
}
const { children }: Props = $props();

/** The hidden drawing would double the cost of hydration and of a step, so both leave it out. */
let omitted = $state(getUnhydratedLayout());

function drawBoth(): void {
  if (!omitted) return;
  omitted = null;
  flushSync();
}

function omitHidden(narrow: SVGGElement): (() => void) | undefined {
  const stage = narrow.closest('.stage');
  if (!stage) return undefined;
  const observer = new ResizeObserver(() => {
    if (omitted !== findHiddenLayout(narrow)) drawBoth();
  });
  observer.observe(stage);
  const stop = on(stage, STEP_START, () => {
    omitted ??= findHiddenLayout(narrow);
  });
  return () => {
    observer.disconnect();
    stop();
  };
}
</script>

<svelte:window onbeforeprint={drawBoth} />
<g class="is-wide-only">
  {#if omitted !== 'wide'}{@render children('wide')}{/if}
</g>
<g class="narrow" {@attach omitHidden}>
  {#if omitted !== 'narrow'}{@render children('narrow')}{/if}
</g>

<style>
@container (min-width: 560px) {
  .narrow {
    display: none;
  }
}
</style>
