<script lang="ts">
import Arrow from '#drawing/thumbnail/Arrow.svelte';
import Cells from '#drawing/thumbnail/Cells.svelte';
import Thumbnail from '#drawing/thumbnail/Thumbnail.svelte';

/** The article's two lists, which a causal tree shuffles: the apples land under BAKERY. */
const LINES = [
  { text: 'FRUIT', tone: 'a', y: 11, mergedY: 20 },
  { text: 'apples', tone: 'a', y: 37, mergedY: 72 },
  { text: 'BAKERY', tone: 'b', y: 81, mergedY: 46 },
  { text: 'bread', tone: 'b', y: 107, mergedY: 98 },
] as const;
</script>

<Thumbnail>
  {#each LINES as { text, tone, y, mergedY } (text)}
    <Cells x={10} {y} labels={[text]} width={68} height={22} {tone} />
    <Arrow from={[81, y + 11]} to={[119, mergedY + 11]} isFailure={text === 'apples'} />
    <Cells x={122} y={mergedY} labels={[text]} width={68} height={22} {tone} />
  {/each}
</Thumbnail>
