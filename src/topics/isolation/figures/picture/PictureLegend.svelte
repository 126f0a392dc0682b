<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { getTxnName } from '../../engine/captions.ts';
import type { GridView } from './grid-view.ts';
import { getTxnColour } from './layout.ts';

/** Legend of the sessions and of the grid of interleavings, whichever the picture has. */
interface Props {
  hasSessions?: boolean;
  grid?: GridView | undefined;
  /** Whether a statement has a condition in a comment. */
  hasGuards?: boolean;
  hasVersions?: boolean;
  hasDependencies?: boolean;
  canWait?: boolean;
}
const {
  hasSessions = false,
  grid,
  hasGuards = false,
  hasVersions = false,
  hasDependencies = false,
  canWait = true,
}: Props = $props();
</script>

<Legend colours={hasSessions ? [['active-wash', 'this step']] : []}>
  {#if grid}
    {#each { length: grid.txnCount } as _, txn (txn)}
      <LegendItem meaning={getTxnName(txn)} width={9}>
        <rect x="-4" y="-4" width="8" height="8" rx="1.5" fill={getTxnColour(txn)} />
      </LegendItem>
    {/each}
    {#if canWait}
      <LegendItem meaning="waits" drawnAs=".waits" width={9}>
        <rect x="-4" y="-4" width="8" height="8" rx="1.5" fill="var(--card)" stroke="var(--ink)" />
      </LegendItem>
    {/if}
    <LegendItem meaning="error" width={9}><circle r="4.5" fill="var(--danger)" /></LegendItem>
    {#if hasSessions}
      <LegendItem meaning="matches this run">
        <rect class="outline" x="-8" y="-6" width="16" height="12" rx="3" />
      </LegendItem>
    {/if}
  {:else if hasGuards}
    <li><code>--</code> application’s check</li>
  {/if}
  {#if hasVersions}<li><s>obsolete version</s></li>{/if}
  {#if hasDependencies}
    <LegendItem meaning="cycle or abort" drawnAs=".arrow.critical">
      <path d="M-9-1.5H0V-5L9 0 0 5V1.5H-9z" fill="var(--danger)" />
    </LegendItem>
    <LegendItem meaning="dependency (r read, w write)" drawnAs=".arrow:not(.wait)">
      <path d="M-9-.75H2V-4L9 0 2 4V.75H-9z" fill="var(--ink)" />
    </LegendItem>
  {/if}
</Legend>

<style>
.outline {
  fill: none;
  stroke: var(--ink);
  stroke-width: 2;
}
li code {
  padding: 0;
  background: none;
  font: 14px var(--mono);
}
</style>
