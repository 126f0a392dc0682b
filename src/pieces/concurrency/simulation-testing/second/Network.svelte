<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import { isBookedTwice, type System } from './system.ts';

/** The phone and the server, with the messages in transit between them. */
const { system }: { system: System } = $props();

const MESSAGES = { push: 'book', pull: 'fetch', ack: 'ack', poke: 'notice', data: 'data' };
const SIDE_WIDTH = 0.23;
const PITCH = 0.165;
const LANE = { left: 0.25, width: 0.5 };

const parties = $derived([
  {
    name: 'Phone',
    left: 0.002,
    heading: 'booking is',
    text: system.isPending ? 'pending' : 'confirmed',
    tone: system.isPending ? 'plain' : 'done',
  },
  {
    name: 'Server',
    left: 0.998 - SIDE_WIDTH,
    heading: 'has booked',
    text: `${system.seats} seat${system.seats === 1 ? '' : 's'}`,
    tone: isBookedTwice(system) ? 'lost' : system.seats > 0 ? 'data' : 'plain',
  },
] as const);
const messages = $derived([
  ...system.up.map((kind, place) => ({ kind, slot: 2 - place, y: 21 })),
  ...system.down.map(({ kind }, place) => ({ kind, slot: place, y: 75 })),
]);

describePicture(() => ({
  ...Object.fromEntries(parties.map(({ name, heading, text }) => [name, `${heading} ${text}`])),
  Network: system.isOnline ? 'connected' : 'disconnected',
  'Messages to the server': system.up.map((kind) => MESSAGES[kind]),
  'Messages to the phone': system.down.map(({ kind }) => MESSAGES[kind]),
}));
</script>

{#each parties as { name, ...cell } (name)}
  {const centre = $derived(toPercent(cell.left + SIDE_WIDTH / 2))}
  <text class="lane" x={centre} y="14" text-anchor="middle">{name}</text>
  <svg x={centre} y="36" overflow="visible"><Machine width={28} isHeadOnly /></svg>
  <DataCell {name} {...cell} width={SIDE_WIDTH} y={58} height={46} />
{/each}
{#each ['to the server →', '← to the phone'] as direction, lane (direction)}
  <text class="small" x="50%" y={13 + lane * 54} text-anchor="middle">{direction}</text>
  <rect
    class="well"
    x={toPercent(LANE.left)}
    y={18 + lane * 54}
    width={toPercent(LANE.width)}
    height="32"
    rx="5"
  />
  {#if !system.isOnline}
    <text class="offline" x="50%" y={39 + lane * 54} text-anchor="middle">disconnected</text>
  {/if}
{/each}
{#each messages as { kind, slot, y } (kind)}
  <DataCell
    name="message {kind}"
    left={LANE.left + 0.007 + slot * PITCH}
    width={PITCH - 0.009}
    {y}
    height={26}
    tone="data"
    text={MESSAGES[kind]}
  />
{/each}

<style>
text.offline {
  fill: var(--soft);
  font-weight: 700;
}
</style>
