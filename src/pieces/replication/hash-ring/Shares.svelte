<script lang="ts">
import { formatCount } from '#core/format.ts';
import { PAINTS } from '#drawing/paints.ts';
import { createRing, getLargestShare, getShare, POINT_COUNTS, SERVER_NAMES } from './ring.ts';
import { SERVER_PAINTS, traceShare } from './ring-layout.ts';

/** Each server's share of the ring, and the largest share for each number of virtual nodes. */
interface Props {
  servers: readonly number[];
  pointCount: number;
  /** Numbers of virtual nodes that the run has reached. */
  reached: readonly number[];
}
const { servers, pointCount, reached }: Props = $props();
const current = $derived(createRing(servers, pointCount));
</script>

<strong>Share of the ring</strong>
<div class="shares">
  {#each servers as server (server)}
    <span>
      <b style:color={PAINTS[SERVER_PAINTS[server]!].label}>{SERVER_NAMES[server]}</b>
      {Math.round(getShare(current, server))}%
    </span>
  {/each}
</div>
<strong>Share of the busiest server</strong>
<div class="shares">
  {#each POINT_COUNTS as count (count)}
    {const ring = $derived(createRing(servers, count))}
    {const isReached = $derived(reached.includes(count))}
    <div class={['sample', { current: count === pointCount }]}>
      <svg viewBox="-28 -28 56 56" fill="none" stroke-width="9" aria-hidden="true">
        <circle r="23" style:stroke="var(--rule)" />
        {#each isReached ? servers : [] as server (server)}
          <path
            d={traceShare(ring, server, 23)}
            style:stroke={PAINTS[SERVER_PAINTS[server]!].line}
          />
        {/each}
      </svg>
      <span>{formatCount(count, 'point')}</span>
      <b>{isReached ? `${Math.round(getLargestShare(ring))}%` : '?'}</b>
    </div>
  {/each}
</div>

<style>
strong {
  display: block;
  margin-top: 4px;
}
.shares {
  display: flex;
  justify-content: space-between;
}
.sample {
  display: grid;
  flex: 1;
  place-items: center;
  font-size: 13px;
}
.sample > :is(svg, b) {
  grid-area: 1 / 1;
}
.sample > svg {
  width: 56px;
  height: 56px;
}
.current {
  font-weight: 700;
}
</style>
