<script lang="ts">
import Arrow from '#drawing/thumbnail/Arrow.svelte';
import Cells from '#drawing/thumbnail/Cells.svelte';
import Thumbnail from '#drawing/thumbnail/Thumbnail.svelte';

/** A compaction on the key axis: entries of two overlapping SSTables slide down their columns. */
const KEYS = 'abcdefg';
const getX = (key: string): number => 36 + 22 * KEYS.indexOf(key);
const TABLES = [
  { y: 10, keys: 'bdf', tone: 'active' },
  { y: 40, keys: 'abce', tone: 'active' },
  { y: 80, keys: 'abcd', tone: 'fresh' },
  { y: 110, keys: 'ac', tone: 'calm' },
  { y: 110, keys: 'deg', tone: 'calm' },
] as const;
</script>

<Thumbnail>
  {#each Object.entries({ L0: 26, L1: 56, new: 96, L2: 126 }) as [name, y] (name)}
    <text class="soft" x="29" {y} text-anchor="end">{name}</text>
  {/each}
  {#each TABLES as { y, keys, tone } (keys)}
    {const x = $derived(getX(keys[0]!))}
    <rect class="table" x={x - 2} {y} width={getX(keys.at(-1)!) - x + 20} height="24" rx="4" />
    {#each keys as key (key)}
      <Cells x={getX(key)} y={y + 3} labels={[key]} {tone} width={16} height={18} />
    {/each}
  {/each}
  <path class="line failure" d="M{getX('b') - 1} 61l18-18" />
  {#each 'ac' as key (key)}<Arrow from={[getX(key) + 8, 62]} to={[getX(key) + 8, 82]} />{/each}
  <Arrow from={[getX('d') + 8, 32]} to={[getX('d') + 8, 82]} />
  <text x="156" y="96">merge</text>
</Thumbnail>

<style>
.table {
  fill: var(--card);
  stroke: var(--edge);
}
</style>
