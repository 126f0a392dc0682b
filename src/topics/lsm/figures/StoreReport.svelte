<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import type { CompactionForecast } from '../engine/real/forecast.ts';
import { formatDecimalBytes } from '../engine/sizes.ts';
import {
  describeNextCompaction,
  describeSmallGain,
  explainSize,
  listRemedies,
} from '../paste/store-report.ts';
import type { ScanResult } from '../workers/replay-service.ts';

/** Report on the reader's store: the reason for its size, its next compaction, and remedies. */
interface Props {
  forecast: CompactionForecast;
  scan: ScanResult | null;
  /** Progress of the table scan, 0 to 1; `null` if none is running. */
  progress: number | null;
  /** Starts the scan; absent if the reader's files include no table. */
  onscan?: (() => void) | undefined;
  oncancel: () => void;
  /** Plays a simulated full compaction of the store. */
  onplay: () => void;
}
const { forecast, scan, progress, onscan, oncancel, onplay }: Props = $props();

const contents = $derived(scan?.contents ?? null);
const smallGain = $derived(contents && describeSmallGain(forecast, contents));
</script>

<div class="answer">
  <section>
    {#if onscan && !contents && progress === null}
      <Button onclick={onscan}>Why is it so large?</Button>
      <p>
        To answer that, this page reads {formatDecimalBytes(forecast.bytes)}, and sends nothing
        anywhere.
      </p>
    {:else}
      <h3>Why is it so large?</h3>
      {#if progress === null}
        <p>{explainSize(forecast, contents)}</p>
      {:else}
        <progress max="1" value={progress} aria-label="Counting what is in it"></progress>
        <Button onclick={oncancel}>Cancel</Button>
      {/if}
    {/if}
  </section>
  <section>
    <h3>What does it do next?</h3>
    <p>{describeNextCompaction(forecast)}</p>
  </section>
  {#if contents}
    <section class="changes">
      <table>
        <thead>
          <tr>
            <th><h3>What can you change?</h3></th><th>size after that</th><th>what it costs</th><td
            ></td>
          </tr>
        </thead>
        <tbody>
          {#if smallGain}<tr><td colspan="4">{smallGain}</td></tr>{/if}
          {#each listRemedies(forecast, contents, scan?.fullCompaction ?? null) as { when, what, name, size, later, cost, shown } (what)}
            <tr>
              <td>
                {when}: {what}{#if name}, <code>{name}</code>{/if}
              </td>
              <td>
                {#if size}<strong>{size}</strong>{/if}{size && later ? ', ' : ''}{later}
              </td>
              <td>{cost}</td>
              <td>
                {#if shown}<Button class="as-text" onclick={onplay}>Show me</Button>{/if}
              </td>
            </tr>
          {/each}
        </tbody>
      </table>
    </section>
  {/if}
</div>

<style>
.answer {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 10px 30px;
}
h3 {
  margin: 0;
  color: var(--ink);
}
p {
  margin: 2px 0 0;
}
/* In an article tables and code have a look of their own. */
th {
  font-weight: 400;
  vertical-align: baseline;
}
td {
  vertical-align: middle;
}
thead td {
  border: 0;
}
code {
  padding: 0;
  background: none;
}
:is(th, td):first-child {
  padding-left: 0;
}
td + td:last-child {
  padding-right: 0;
  text-align: right;
}
@container (max-width: 699px) {
  thead :not(:first-child) {
    display: none;
  }
  /* One below the other, with the button beside them. */
  tbody tr {
    display: grid;
    grid-template-columns: 1fr auto;
    padding: 8px 0;
    border-top: 1px solid var(--rule);
  }
  td {
    grid-column: 1;
    padding: 0;
    border: 0;
  }
  td:nth-child(3)::before {
    content: 'costs: ';
  }
  td:nth-child(4) {
    grid-area: 1 / 2 / span 3;
    align-self: center;
  }
}
@container (min-width: 900px) {
  .answer {
    grid-template: auto 1fr / 1fr 2fr;
  }
  .changes {
    grid-area: 1 / 2 / span 2;
  }
}
</style>
