<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import Arrow from '#drawing/thumbnail/Arrow.svelte';
import Thumbnail from '#drawing/thumbnail/Thumbnail.svelte';
import Chair from './figures/picture/Chair.svelte';
</script>

<!-- Ben has seat 1 on both phones, and Ada's pending booking has moved to seat 2. -->
<Thumbnail>
  {#each [10, 134] as x (x)}
    <g transform="translate({x} 12)" stroke-width="1.5">
      <rect class="line strong" width="56" height="116" rx="9" />
      <g fill="var(--pink)" stroke="var(--b)"><Chair x={8} y={14} width={40} height={38} /></g>
      <g
        fill={x < 100 ? 'var(--a-wash)' : 'var(--card)'}
        stroke={x < 100 ? 'var(--a)' : 'var(--edge)'}
        stroke-dasharray={x < 100 ? '4 2.5' : undefined}
      >
        <Chair x={8} y={64} width={40} height={38} />
      </g>
    </g>
  {/each}
  <g transform="translate(100 68)"><Machine width={26} isHeadOnly /></g>
  <Arrow from={[69, 69]} to={[86, 69]} />
  <Arrow from={[131, 69]} to={[114, 69]} />
  <text class="soft" x="100" y="102">server</text>
</Thumbnail>
