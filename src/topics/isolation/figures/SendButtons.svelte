<script lang="ts">
import { type Layout, layOutConsoles } from './layout.ts';

/** Overlay with one button per console, which sends its next line. */
interface Props {
  /** Number of lines of each transaction. */
  lineCounts: readonly number[];
  layout: Layout;
  top?: number;
  height: number;
  /** Label of each button; `null` if the transaction cannot send. */
  sendLabels: readonly (string | null)[];
  onSend: (txn: number) => void;
}
const { lineCounts, layout, top = 0, height, sendLabels, onSend }: Props = $props();
</script>

{#each layOutConsoles(lineCounts, layout, top, height) as { x, y, width: boxWidth, height: boxHeight }, txn (txn)}
  {#if sendLabels[txn]}
    <button
      type="button"
      data-name="enter-{txn}"
      aria-label={sendLabels[txn]}
      title={sendLabels[txn]}
      style="left: {x}%; top: {y}px; width: {boxWidth}%; height: {boxHeight}px"
      onclick={() => onSend(txn)}
    ></button>
  {/if}
{/each}
