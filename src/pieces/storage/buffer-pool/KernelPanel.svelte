<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import type { CacheState } from './engine.ts';
import { serveMisses } from './page-cache.ts';

/** Panel of the runs with a page cache: reads of the table, and their cost in both I/O modes. */
const { state }: { state: CacheState } = $props();

const MODES = [
  ['buffered', 'Through the page cache'],
  ['direct', 'With direct I/O'],
] as const;
const ACTIONS = [
  [{ type: 'table', count: 1 }, 'Read 1 page'],
  [{ type: 'table', count: 4 }, 'Read 4 pages'],
] as const;

const bars = $derived(
  MODES.map(([io, name]) => ({
    name,
    value: serveMisses(state.missedPages, io).diskReads,
    isCurrent: io === state.config.io,
  })),
);
</script>

<Moves actions={ACTIONS} columns={2} />
<ConfigMenus
  menus={{
    io: ['Read', MODES.map(([io, name]) => [io, name[0]!.toLowerCase() + name.slice(1)] as const)],
  }}
/>
<CompareBars title="Disk reads" {bars} max={Math.max(40, state.tableReads)} format={String} />
