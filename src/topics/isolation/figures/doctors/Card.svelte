<script lang="ts">
import { getTxnName } from '../../engine/captions.ts';
import { getTxnColour, getTxnInk, type Layout } from '../picture/layout.ts';
import { type CardLayout, getDoctorX } from './layout.ts';
import type { CardView } from './view.ts';

/** The card behind one view of the doctors, with its title and its status. */
interface Props {
  card: CardView;
  box: CardLayout;
  layout: Layout;
  /** Transaction whose view this is; `null` for the committed rows. */
  txn: number | null;
  isCurrent?: boolean;
  isWrong?: boolean;
  /** Holders of each doctor's row lock. If there are any, they replace the status. */
  locks?: readonly (readonly number[])[];
}
const { card, box, layout, txn, isCurrent = false, isWrong = false, locks = [] }: Props = $props();
const centre = $derived(`${box.x + box.width / 2}%`);
const footerTop = $derived(box.y + box.footerY);
const footerHeight = $derived(box.height - box.footerY);
const lineHeight = $derived(layout === 'wide' ? 22 : 15);
const hasRemark = $derived(box.hasRemark && card.remark !== '');
const statusY = $derived(footerTop + (footerHeight - (hasRemark ? lineHeight : 0)) / 2);

function formatLock(holders: readonly number[]): string {
  if (holders.length > 1) return 'shared';
  return `${getTxnName(holders[0]!)}’s lock`;
}
</script>

<g class={{ violated: isWrong }} style:--own={txn === null ? undefined : getTxnColour(txn)}>
  <rect class="paper" x="{box.x}%" y={box.y} width="{box.width}%" height={box.height} rx="6" />
  <rect
    class={['footer', { current: isCurrent }]}
    x="{box.x}%"
    y={footerTop}
    width="{box.width}%"
    height={footerHeight}
    rx="6"
  />
  <rect class="edge" x="{box.x}%" y={box.y} width="{box.width}%" height={box.height} rx="6" />
  {#if card.title}
    <text
      class="title"
      x={centre}
      y={box.y + box.titleY}
      style:fill={txn === null ? undefined : getTxnInk(txn)}
    >
      {card.title}
    </text>
  {/if}
  {#if locks.some((holders) => holders.length > 0)}
    {#each locks as holders, index (index)}
      {#if holders.length > 0}
        <text class="lock" x={getDoctorX(box, index)} y={statusY} dy="0.35em">
          {formatLock(holders)}
        </text>
      {/if}
    {/each}
  {:else}
    <text class="status" x={centre} y={statusY} dy="0.35em">{card.status}</text>
    {#if hasRemark}
      <text class="remark" x={centre} y={statusY + lineHeight} dy="0.35em">{card.remark}</text>
    {/if}
  {/if}
</g>

<style>
.paper {
  fill: var(--card);
}
.edge {
  fill: none;
  stroke: var(--own, var(--edge));
  stroke-width: 1.5;
}
.footer {
  fill: transparent;
}
.current {
  fill: var(--active-wash);
}
text {
  font-size: 15px;
  text-anchor: middle;
}
.title,
.status {
  font-weight: 700;
}
.lock {
  font-size: 13px;
}
.violated {
  --own: var(--danger);
}
.violated .footer {
  fill: var(--danger);
}
.violated :is(.status, .remark) {
  fill: var(--on-danger);
}
@container (max-width: 559px) {
  text {
    font-size: 13px;
  }
  .lock,
  .status {
    font-size: 12px;
  }
}
</style>
