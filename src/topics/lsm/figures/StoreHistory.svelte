<script lang="ts">
import { formatInteger } from '#core/format.ts';
import Button from '#drawing/controls/Button.svelte';
import { describeHistory } from '../paste/store-report.ts';
import { WINDOW_EDITS } from '../scenarios/replay.ts';
import type { StoreSummary } from '../workers/replay-service.ts';

/** Summary of a store's MANIFEST, with paging through its edits. */
interface Props {
  store: StoreSummary;
  /** Number of edits before the visible window. */
  first: number;
  /** Opens the window that starts after `from` edits. */
  show: (from: number) => void;
}
const { store, first, show }: Props = $props();

const end = $derived(first + WINDOW_EDITS);
const disagreement = $derived(
  store.disagreeingEdits.find((edit) => edit > end) ?? store.disagreeingEdits[0],
);
</script>

<div class="past">
  <p>{describeHistory(store)}</p>
  {#if store.edits > WINDOW_EDITS}
    <Button disabled={first === 0} onclick={() => show(first - WINDOW_EDITS)}>Earlier edits</Button>
    <label>
      Edits from
      <input
        type="number"
        class="text-field"
        min="1"
        max={store.edits}
        value={first + 1}
        onchange={(e) => show(Number(e.currentTarget.value) - 1)}
      />
      to {formatInteger(Math.min(store.edits, end))}
    </label>
    <Button disabled={end >= store.edits} onclick={() => show(end)}>Later edits</Button>
    {#if disagreement !== undefined}
      <Button onclick={() => show(disagreement - 1)}>Next disagreement</Button>
    {/if}
  {/if}
</div>

<style>
.past {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 12px;
  align-items: center;
  margin: 14px 0;
}
p {
  flex-basis: 100%;
  margin: 0;
}
input {
  width: 9ch;
}
</style>
