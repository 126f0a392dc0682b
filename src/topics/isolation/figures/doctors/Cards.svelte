<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { getTxnName } from '../../engine/captions.ts';
import { getTxnColour, getTxnInk, type Layout } from '../picture/layout.ts';
import Card from './Card.svelte';
import DoctorPair from './DoctorPair.svelte';
import type { CardsLayout } from './layout.ts';
import { DOCTOR_NAMES, type DoctorsView } from './view.ts';

/** The committed doctors between those that each transaction sees, with the latest transfers. */
interface Props {
  view: DoctorsView;
  boxes: CardsLayout;
  layout: Layout;
  hasLocks?: boolean;
}
const { view, boxes, layout, hasLocks = false }: Props = $props();
const { committed, arrowY } = $derived(boxes);

/**
 * Returns the horizontal ends of a transaction's arrow, in percent. If its card is lower than the
 * arrow, the arrow turns down to it at `outer`.
 */
function layOutArrow(txn: number, y: number) {
  const box = boxes.txns[txn]!;
  const turns = box.y > y;
  const mirror = (x: number): number => (txn === 0 ? x : 100 - x);
  const [inner, outer] = [committed.x - 0.6, turns ? committed.x / 5 : box.width + 0.6];
  return { inner: mirror(inner), outer: mirror(outer), endY: turns ? box.y - 2 : y, turns };
}

describePicture(() => ({
  'Doctors on call': [
    ['View', ...DOCTOR_NAMES, 'Status'],
    ...[view.committed, ...view.txns].map(({ title, doctors, status }, i) => [
      title || getTxnName(i - 1),
      ...DOCTOR_NAMES.map((_, index) => {
        const doctor = doctors[index];
        return doctor ? (doctor.isOnCall ? 'on call' : 'off call') : 'not read';
      }),
      status,
    ]),
  ],
  'Row locks':
    hasLocks &&
    view.locks
      .flatMap((holders, i) =>
        holders.map((txn) => `${getTxnName(txn)} on ${DOCTOR_NAMES[i]}’s row`),
      )
      .join(', '),
}));
</script>

<Card
  card={view.committed}
  box={committed}
  {layout}
  txn={null}
  isWrong={view.isViolated}
  locks={hasLocks ? view.locks : []}
/>
{#each view.txns as card, txn (txn)}
  <Card {card} box={boxes.txns[txn]!} {layout} {txn} isCurrent={card.isCurrent} />
  {#if card.transfer && arrowY !== null}
    {const { inner, outer, endY, turns } = $derived(layOutArrow(txn, arrowY))}
    {const isCount = $derived(card.transfer === 'count')}
    {const angle = $derived(isCount && turns ? 90 : isCount === (txn === 0) ? 180 : 0)}
    <g style:--own={getTxnColour(txn)}>
      <line x1="{inner}%" x2="{outer}%" y1={arrowY} y2={arrowY} />
      {#if turns}<line x1="{outer}%" x2="{outer}%" y1={arrowY} y2={endY} />{/if}
      <svg x="{isCount ? outer : inner}%" y={isCount ? endY : arrowY} overflow="visible">
        <path d="M2 0l-11-5.5v11z" transform="rotate({angle})" />
      </svg>
      <text x="{(inner + outer) / 2}%" y={arrowY - 10} style:fill={getTxnInk(txn)}>
        {card.transfer}
      </text>
    </g>
  {/if}
{/each}
<!-- The doctors come last, because they travel across the other cards. -->
<DoctorPair doctors={view.committed.doctors} box={committed} {layout} txn={null} />
{#each view.txns as { doctors }, txn (txn)}
  <DoctorPair {doctors} box={boxes.txns[txn]!} {layout} {txn} />
{/each}

<style>
line {
  stroke: var(--own);
  stroke-width: 2;
  stroke-linecap: round;
}
path {
  fill: var(--own);
}
text {
  font-size: 13px;
  text-anchor: middle;
}
/* Enlarged text does not fit between the cards. */
:global([data-min-font]) text {
  display: none;
}
</style>
