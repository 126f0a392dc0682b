<script module lang="ts">
import type { FigureControlsProps } from '../../../player/stage.ts';

/** What stood in a figure’s field when its panel was closed. */
const closed = new WeakMap<FigureControlsProps['open'], string>();
</script>

<script lang="ts">
import { onMount } from 'svelte';
import { Cancelled } from '../../../lab/slices.ts';
import { Job } from '../../../player/job.svelte.ts';
import PasteField from '../../../reading/PasteField.svelte';
import type { Answer } from '../../../reading/reading.ts';
import type { CsvWorkload } from '../operations/csv.ts';
import { connectReplay } from '../replay-client.ts';
import type { ReplayService, WorkloadEnd } from '../replay-service.ts';
import { endWords } from '../store-words.ts';
import { csvScenario } from '../operations/scenario.ts';

const { open }: Pick<FigureControlsProps, 'open'> = $props();

const EXAMPLE = 'op,key,valueBytes\nput,apple,1000\nput,pear,800\nget,apple,';
/** Work that is over sooner shows no progress. */
const PATIENCE_MS = 500;
let root: HTMLElement;
let paste: ReturnType<typeof PasteField>;
let end = $state.raw<WorkloadEnd | null>(null);
let isLate = $state(false);
const job = new Job<number, ReplayService>(connectReplay);

// Loaded when asked for: few readers bring operations of their own.
const loadGrammar = async () => (await import('../operations/reading.ts')).operationsReading;

/** Shows the beginning of the operations, and runs all of them beside the figure. */
function show(answer: Answer | null) {
  job.cancel();
  end = null;
  if (!answer?.visualization) return;
  const workload = answer.visualization.config as CsvWorkload;
  open(csvScenario(workload));
  isLate = false;
  const waiting = setTimeout(() => (isLate = true), PATIENCE_MS);
  job.start(
    (api, report) => api.endOf(workload, report).finally(() => clearTimeout(waiting)),
    (found) => (end = found),
  );
}

onMount(() => {
  const before = closed.get(open);
  if (before) paste.setText(before);
  return () => closed.set(open, root.querySelector('textarea')?.value ?? '');
});
</script>

<div class="figure-controls" bind:this={root}>
  <PasteField
    bind:this={paste}
    {loadGrammar}
    label="Your own operations"
    placeholder={EXAMPLE}
    hint="A table with put, delete, get or scan, from any spreadsheet."
    onanswer={show}
  />
  {#if end}
    <p role="status">{endWords(end)}</p>
  {:else if job.busy && isLate}
    <p role="status">
      All of them run… {Math.round((job.progress ?? 0) * 100)} %
      <button type="button" class="button" onclick={() => job.cancel()}>Cancel</button>
    </p>
  {:else if job.error && !(job.error instanceof Cancelled)}
    <p class="failure" role="alert">They could not be run to their end: {job.error.message}</p>
  {/if}
</div>
