<script lang="ts">
import { getTxnName } from '../../engine/captions.ts';
import { getTxnColour } from './layout.ts';

/** A transaction's name on its colour, 24 by 17 px, with its top left corner at the origin. */
const { txn, isHollow = false }: { txn: number; isHollow?: boolean } = $props();
</script>

<g class={{ hollow: isHollow }} style:--own={getTxnColour(txn)}>
  <rect width="24" height="17" rx="3" />
  <text x="12" y="13">{getTxnName(txn)}</text>
</g>

<style>
rect {
  fill: var(--own);
  stroke: var(--own);
}
text {
  fill: var(--card);
  font-size: 12px;
  font-weight: 700;
  text-anchor: middle;
}
.hollow rect {
  fill: var(--card);
}
.hollow text {
  fill: var(--own);
}
</style>
