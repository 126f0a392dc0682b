<script lang="ts">
import SharedElement from '#drawing/SharedElement.svelte';
import { getTxnInk, type Layout } from '../picture/layout.ts';
import Doctor from './Doctor.svelte';
import { type CardLayout, getDoctorX } from './layout.ts';
import type { DoctorView } from './view.ts';

/** The doctors on one card. A read copies them from the committed rows, and a commit copies one back. */
interface Props {
  doctors: readonly DoctorView[];
  box: CardLayout;
  layout: Layout;
  /** Transaction whose view this is; `null` for the committed rows. */
  txn: number | null;
}
const { doctors, box, layout, txn }: Props = $props();
const isWide = $derived(layout === 'wide');

/** A committed row gets a new ID when it changes, so that it enters from its writer's card. */
const getId = (owner: number | null, index: number, isOnCall: boolean): string =>
  `${layout} doctor ${index} ${owner ?? (isOnCall ? 'on call' : 'off call')}`;
</script>

{#each doctors as { name, isOnCall }, index (getId(txn, index, isOnCall))}
  <SharedElement
    name={getId(txn, index, isOnCall)}
    from={getId(txn === null ? index : null, index, isOnCall)}
    x={getDoctorX(box, index)}
    y={box.y + box.doctorY}
  >
    <Doctor {index} {isOnCall} height={box.doctorHeight} />
    <text
      class={{ off: !isOnCall }}
      y={box.doctorHeight + (isWide ? 18 : 14)}
      style:--own-ink={getTxnInk(index)}
    >
      {name}{isOnCall ? '' : isWide ? ' is off' : ' off'}
    </text>
  </SharedElement>
{/each}

<style>
text {
  fill: var(--own-ink);
  font-size: 14px;
  font-weight: 700;
  text-anchor: middle;
}
.off {
  fill: var(--soft);
  font-weight: 400;
}
@container (max-width: 559px) {
  text {
    font-size: 12px;
  }
}
</style>
