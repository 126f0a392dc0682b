<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import Arrow from '#drawing/thumbnail/Arrow.svelte';
import Cells from '#drawing/thumbnail/Cells.svelte';
import Thumbnail from '#drawing/thumbnail/Thumbnail.svelte';

/** The primary has crashed, and its last write is on neither standby. */
const LOGS = [['#1', '#2'], ['#1', '#2'], ['#1']];
</script>

<Thumbnail>
  {#each LOGS as labels, i (i)}
    <g transform="translate(38 {26 + 44 * i})">
      <Machine width={24} isHeadOnly isSilent={i === 0} />
      <Cells x={20} y={-12} {labels} width={26} height={24} gap={3} />
    </g>
  {/each}
  <Cells x={116} y={14} labels={['#3']} tone="danger" width={26} height={24} />
  <Cells x={116} y={58} labels={['']} tone="lost" width={26} height={24} />
  <path class="line" d="M25 27H10v87" />
  <Arrow from={[10, 70]} to={[26, 70]} />
  <Arrow from={[10, 114]} to={[26, 114]} />
  <text x="171" y="30">primary</text>
  <text class="soft" x="171" y="74">standby</text>
  <text class="soft" x="171" y="118">standby</text>
</Thumbnail>
