<script lang="ts">
import { formatInteger } from '../../../lab/format.ts';
import { Cancelled, runInSlices } from '../../../lab/slices.ts';
import { Job } from '../../../player/job.svelte.ts';
import type { FigureControlsProps } from '../../../player/stage.ts';
import { ownRun } from '../run-scenarios.ts';

/** Opens what etcd’s Raft has recorded, from a file on the reader’s machine. */
const { open }: FigureControlsProps = $props();

interface Opened {
  readonly name: string;
  readonly compared: number;
  readonly parted: number | null;
}
let opened = $state.raw<Opened | null>(null);
let over = $state(false);
/** Work that is over sooner shows no progress. */
const PATIENCE_MS = 500;
let isLate = $state(false);
let waiting: ReturnType<typeof setTimeout> | undefined;
const job = new Job<number>();

function read(file: File | undefined) {
  over = false;
  if (!file) return;
  clearTimeout(waiting);
  isLate = false;
  waiting = setTimeout(() => (isLate = true), PATIENCE_MS);
  job.start(
    async (_, report, signal) => {
      const [{ assertLength, recordedRun }, { stepped }] = await Promise.all([
        import('../recorded-run.ts'),
        import('../engine/etcd/stepping.ts'),
      ]);
      assertLength(file.size);
      const bytes = new Uint8Array(await file.arrayBuffer());
      const run = await runInSlices(recordedRun(bytes), {
        onProgress: report,
        isCancelled: () => signal.aborted,
      });
      return stepped(file.name, run);
    },
    (run) => {
      const [parting] = run.partings;
      opened = { name: run.name, compared: run.compared, parted: parting?.line ?? null };
      open(ownRun(run), [], parting ? run.moments.length - 1 : 0);
    },
  );
}

function onpick(event: Event & { currentTarget: HTMLInputElement }) {
  read(event.currentTarget.files?.[0]);
  event.currentTarget.value = '';
}

const failure = $derived.by(() => {
  const { error } = job;
  if (!error || error instanceof Cancelled || job.busy) return null;
  const isForeign = error.name === 'NoScript';
  return `${error.message}${isForeign ? ' Is it a script of etcd’s “testdata”, or an ndjson trace?' : ''}`;
});
</script>

<div
  class="figure-controls"
  class:over
  role="group"
  aria-label="Open a recorded run"
  ondragover={(event) => {
    event.preventDefault();
    over = true;
  }}
  ondragleave={() => (over = false)}
  ondrop={(event) => {
    event.preventDefault();
    read(event.dataTransfer?.files[0]);
  }}
>
  <div class="row">
    <label class="pick">
      <input type="file" onchange={onpick} class="visually-hidden" />
      Open a recorded run…
    </label>
    {#if job.busy && isLate}
      <span role="status">Comparing… {formatInteger(job.progress ?? 0)} steps so far</span>
      <button type="button" class="button" onclick={() => job.cancel()}>Cancel</button>
    {:else if opened}
      <span role="status">
        {opened.name}: {opened.parted === null ? `all ${formatInteger(opened.compared)} steps go the same way here.` : `it goes another way at line ${opened.parted}.`}
      </span>
    {:else}
      <span class="hint">or drop it here: a script of etcd’s <code>testdata</code>, or an ndjson trace of real servers. It stays on your machine.</span>
    {/if}
  </div>
  {#if failure}<p class="failure" role="alert">{failure}</p>{/if}
</div>

<style>
  .over {
    background: var(--accent-wash);
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  @container (max-width: 600px) {
    .hint {
      display: none;
    }
  }
</style>
