<script lang="ts">
import { withCustomConfig } from '../../../lab/engine.ts';
import { runInSlices } from '../../../lab/slices.ts';
import { Job } from '../../../player/job.svelte.ts';
import type { FigureControlsProps } from '../../../player/stage.ts';
import PasteField from '../../../reading/PasteField.svelte';
import type { Answer } from '../../../reading/reading.ts';
import { stallScenario } from '../stall-scenario.ts';

const { open }: FigureControlsProps = $props();
const job = new Job();
/** Factors relative to the disk of `MEASURED_TIMING`. */
const DISK_SLOWDOWNS = [1, 4, 20, 60];
/** Whether the picture shows the reader's own store. */
let showsPastedLog = false;

const loadGrammar = async () => (await import('../reading.ts')).reading;

async function slowDown(times: number) {
  const { simulateSlowDisk } = await import('../engine/stalls/slow-disk.ts');
  job.start(
    (_, __, signal) => runInSlices(simulateSlowDisk(times), { isCancelled: () => signal.aborted }),
    (timeline) => {
      showsPastedLog = false;
      open(withCustomConfig(stallScenario, timeline));
    },
  );
}

/** Without a picture of the reader's own store the sample takes its place again. */
function show(answer: Answer | null) {
  job.cancel();
  const visualization = answer?.visualization;
  if (visualization)
    open(withCustomConfig(stallScenario, visualization.config), [], Number(visualization.frame));
  else if (showsPastedLog) open(stallScenario);
  showsPastedLog = Boolean(visualization);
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
        {#each DISK_SLOWDOWNS as times (times)}<option value={times}>{times === 1 ? 'as fast as ours' : `${times} times slower`}</option>{/each}
      </select>
    </label>
  </div>
</div>
