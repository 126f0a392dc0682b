<script lang="ts">
import { withCustomConfig } from '../../../lab/engine.ts';
import { runInSlices } from '../../../lab/slices.ts';
import { Job } from '../../../player/job.svelte.ts';
import type { FigureControlsProps } from '../../../player/stage.ts';
import PasteField from '../../../reading/PasteField.svelte';
import type { Answer } from '../../../reading/reading.ts';
import { sampleWaits } from '../waits-scenario.ts';

const { open }: FigureControlsProps = $props();
const job = new Job();
/** So many times slower than the disk that the engine's times were measured on. */
const DISKS = [1, 4, 20, 60];
/** Whether the picture shows the reader's own store. */
let isOwn = false;

const loadGrammar = async () => (await import('../reading.ts')).reading;

async function slowDown(times: number) {
  const { storyOf } = await import('../engine/waits/slow-disk.ts');
  job.start(
    (_, __, signal) => runInSlices(storyOf(times), { isCancelled: () => signal.aborted }),
    (story) => {
      isOwn = false;
      open(withCustomConfig(sampleWaits, story));
    },
  );
}

/** Without a picture of the reader's own store the sample takes its place again. */
function show(answer: Answer | null) {
  job.cancel();
  const shown = answer?.visualization;
  if (shown) open(withCustomConfig(sampleWaits, shown.config), [], Number(shown.frame));
  else if (isOwn) open(sampleWaits);
  isOwn = Boolean(shown);
}
</script>

<div class="figure-controls" role="group" aria-label="Your store">
  <PasteField
    {loadGrammar}
    label="What your store printed"
    placeholder="Lines of a LOG, or statistics"
    hint="RocksDB, LevelDB, goleveldb or geth."
    onanswer={show}
  />
  <div class="row">
    <label>
      Or simulate a disk
      <select onchange={(event) => slowDown(Number(event.currentTarget.value))}>
        <option selected disabled>…</option>
        {#each DISKS as times (times)}<option value={times}>{times === 1 ? 'as fast as ours' : `${times} times slower`}</option>{/each}
      </select>
    </label>
  </div>
</div>
