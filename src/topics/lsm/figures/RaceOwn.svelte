<script lang="ts">
import { formatInteger } from '../../../lab/format.ts';
import type { TaskOptions } from '../../../lab/slices.ts';
import { Job } from '../../../player/job.svelte.ts';
import type { StageController } from '../../../player/stage.ts';
import type { Answer } from '../../../reading/reading.ts';
import type { StoreName } from '../engine/others/stores.ts';
import { STORE_TITLES } from '../engine/race/engine.ts';
import type { CsvWorkload } from '../operations/csv.ts';
import { connectRace } from '../race-client.ts';
import { ownRace } from '../race-scenarios.ts';
import type { RaceService } from '../race-service.ts';
import { CHOICES, type Chosen, type Knob, loadOf } from './race-load.ts';

const { play }: { play: StageController } = $props();

const chosen = $state<Chosen>({ record: 1, order: 0, deletes: 0, disk: 0, memory: 1, ratio: 1 });
let csv = $state.raw<CsvWorkload | null>(null);
/** What of the file was not understood. */
let problem = $state('');
const job = new Job<StoreName, RaceService>(connectRace);

const reading = new Job<number>();

async function answerTo(file: File, options: TaskOptions<number>): Promise<Answer> {
  // Loaded when asked for: few readers bring operations of their own.
  const [{ operationsReading }, { assertSize }, { readText }, { decodeText }] = await Promise.all([
    import('../operations/reading.ts'),
    import('../../../reading/reading.ts'),
    import('../../../reading/read-text.ts'),
    import('../../../reading/text.ts'),
  ]);
  assertSize(file.size, operationsReading);
  const text = decodeText(new Uint8Array(await file.arrayBuffer()));
  return (await readText(text, operationsReading, options)).answer;
}

function onfile(event: Event & { currentTarget: HTMLInputElement }) {
  const file = event.currentTarget.files?.[0];
  event.currentTarget.value = '';
  if (!file) return;
  reading.start(
    (_, onProgress, signal) => answerTo(file, { onProgress, isCancelled: () => signal.aborted }),
    ({ visualization, missing }) => {
      csv = (visualization?.config as CsvWorkload | undefined) ?? null;
      problem = missing[0] ?? '';
    },
  );
}

const start = () =>
  job.start(
    (api, report) =>
      api.race(loadOf($state.snapshot(chosen), csv), csv?.operations ?? null, report),
    async (race) => {
      await play.open(ownRace(race));
      play.playToEnd('through');
    },
  );
</script>

{#snippet choice(knob: Knob, label: string)}
  <select aria-label={label} bind:value={chosen[knob]}>
    {#each CHOICES[knob] as { words }, i (words)}<option value={i}>{words}</option>{/each}
  </select>
{/snippet}

<form onsubmit={(event) => { event.preventDefault(); start(); }}>
  <strong>Which one for you?</strong>
  {#if csv}
    <span>Your {formatInteger(csv.operations.ops.length)} operations,</span>
    <button type="button" class="button" onclick={() => { csv = null; problem = ''; }}>Forget them</button>
  {:else}
    <span>Records of</span>{@render choice('record', 'Records of')}
    <span>written</span>{@render choice('order', 'Order of the keys')}
    {@render choice('deletes', 'Deletes')}
  {/if}
  <span>to</span>{@render choice('disk', 'Disk')}
  <span>with memory for</span>{@render choice('memory', 'Memory')}
  <span>of the data, and each level</span>{@render choice('ratio', 'Level ratio')}
  <span>the one above.</span>
  {#if job.busy}
    <span role="status">{job.progress ? `${STORE_TITLES[job.progress]} is done …` : 'They run …'}</span>
    <button type="button" class="button" onclick={() => job.cancel()}>Cancel</button>
  {:else}
    <button type="submit" class="button main">Let all eight run</button>
    <label class="button">
      <input type="file" accept=".csv,text/csv,text/plain" class="visually-hidden" onchange={onfile} />
      Open your operations (CSV)…
    </label>
  {/if}
  {#if reading.busy}
    <span role="status">Reading… {Math.round((reading.progress ?? 0) * 100)} %</span>
    <button type="button" class="button" onclick={() => reading.cancel()}>Cancel</button>
  {/if}
  {#if problem}<span role="alert">{problem}</span>{/if}
  {#if reading.error}<span role="alert">{reading.error.message}</span>{/if}
  {#if job.error}<span role="alert">{job.error.message}</span>{/if}
</form>

<style>
  form {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 8px;
    align-items: center;
    margin-bottom: 12px;
  }
  strong {
    flex-basis: 100%;
  }
  label {
    display: inline-flex;
    align-items: center;
  }
  select {
    min-height: 40px;
    padding: 0 8px;
    border: 1px solid var(--rule);
    border-radius: 6px;
    background: var(--card);
    color: var(--ink);
    font: inherit;
  }
</style>
