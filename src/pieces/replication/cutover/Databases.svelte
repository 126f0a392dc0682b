<script lang="ts">
import DataArrow from '#drawing/DataArrow.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { countLost, type Databases, formatSeconds, getLag } from './engine.ts';
import { BATCH_SIZE, COLUMNS, DATABASES, PITCH } from './geometry.ts';

/** The two databases with their writes in numbered batches, the lag between them, and the time. */
interface Props {
  now: Databases;
  before: Databases;
  /** Height of the machines' centres. */
  y: number;
}
const { now, before, y }: Props = $props();
const lost = $derived(countLost(now));

function getTone(field: 'committed' | 'applied', batch: number) {
  const first = batch * BATCH_SIZE;
  if (first >= now[field]) return first < now.committed && lost > 0 ? 'lost' : 'empty';
  return first >= before[field] ? 'active' : 'data';
}

describePicture(() => ({
  Time: formatSeconds(now.seconds),
  'Old database': `${now.committed} writes`,
  'New database': `${now.applied} writes replicated, ${now.direct} direct from clients`,
  [now.isSwitched ? 'Writes lost' : 'Replication lag, in writes']: getLag(now),
}));
</script>

{#each DATABASES as { name, left, centre, field } (name)}
  <SharedElement {name} x={toPercent(centre)} {y}>
    <Machine width={30} isHeadOnly />
    <text class="lane" y="34" text-anchor="middle">{name}</text>
  </SharedElement>
  {#each { length: Math.ceil(now.committed / BATCH_SIZE) }, batch (batch)}
    {const tone = $derived(getTone(field, batch))}
    <DataCell
      name="{name} {batch}"
      left={left + (batch % COLUMNS) * PITCH}
      width={PITCH - 0.008}
      y={y + 44 + Math.floor(batch / COLUMNS) * 30}
      height={26}
      {tone}
      text={tone === 'lost' ? '✕' : tone === 'empty' ? '' : batch + 1}
    />
  {/each}
{/each}
{#if !now.isSwitched}
  <DataArrow from={0.41} to={0.59} y={y + 54} label="replication" />
  <text class="small rate" x="50%" y={y + 72} text-anchor="middle">300 writes/s</text>
{/if}
<text class="label" x="50%" y={y + 100} text-anchor="middle">
  {now.isSwitched ? 'lost' : 'lag'}
</text>
<text class={['strong', { wrong: lost > 0 }]} x="50%" y={y + 120} text-anchor="middle">
  {getLag(now)}
</text>
<text class="label" x="50%" y={y + 138} text-anchor="middle">writes</text>
<text class="label" y="289">One cell is {BATCH_SIZE} writes.</text>
<text class="lane" y="311">Time: {formatSeconds(now.seconds)}</text>
<DataCell
  name="direct"
  left={0.615}
  width={0.382}
  y={273}
  height={42}
  tone={now.direct > before.direct ? 'active' : now.direct > 0 ? 'data' : 'empty'}
  heading="direct from clients"
  text={now.direct > 0 ? `${now.direct} writes` : 'none yet'}
/>

<style>
@container (max-width: 349px) {
  text.small.rate {
    font-size: 12px;
    letter-spacing: -0.4px;
  }
}
</style>
