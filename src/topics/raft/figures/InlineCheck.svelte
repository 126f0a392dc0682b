<script lang="ts">
import { onMount } from 'svelte';
import { formatInteger } from '#core/format.ts';
import { createSearchConfig, formatVerdict } from '../workers/search-config.ts';
import { createCheckJob } from './check-job.ts';

/** Progress and verdict of the search with all rules on, which starts on mount. */
const job = createCheckJob();
let verdict = $state<string | null>(null);

onMount(() =>
  job.start(
    (service, report) => service.check(createSearchConfig(null), report),
    (result) => (verdict = formatVerdict(result)),
  ),
);
</script>

<span class={['result', { finished: verdict }]}>
  {#if verdict ?? job.error}{verdict ?? job.error?.message}
  {:else}Checking three servers with every rule on … <span aria-hidden="true">
      {formatInteger(job.progress?.distinct ?? 0)} positions so far.
    </span>{/if}
</span>

<style>
/* The height is that of the verdict, so that its arrival moves no text. */
.result {
  display: block;
  box-sizing: content-box;
  min-height: 2lh;
  margin-top: 10px;
  padding: 10px 16px;
  border-left: 4px solid var(--edge);
  border-radius: 4px;
  background: var(--board);
  font: 550 17px / 24px var(--sans);
  font-variant-numeric: tabular-nums;
  scroll-margin-bottom: 16px;
}
.finished {
  border-color: var(--fresh);
}
/* On a phone and beside a figure, the column is narrow. */
@media (max-width: 599px), (min-width: 1200px) {
  .result {
    min-height: 4lh;
  }
}
</style>
