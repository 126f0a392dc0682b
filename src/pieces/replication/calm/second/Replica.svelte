<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { createXScale } from '#drawing/scale.ts';
import { abbreviate, type CalmConfig, getAnswer, getCart, getName, MESSAGES } from './engine.ts';

/** One replica: the messages in transit to it, those it has received, its cart, manifest and answer. */
interface Props {
  config: CalmConfig;
  replica: number;
  received: readonly number[];
  /** Whether the replica receives a message in this frame. */
  isActive: boolean;
}
const { config, replica, received, isActive }: Props = $props();

const answer = $derived(getAnswer(config, received));
const answerText = $derived(
  {
    none: config.hasManifest
      ? `Waits for ${MESSAGES.length - received.length} more`
      : 'Cannot safely say no',
    yes: 'Answer: yes',
    no: 'Answer: no',
    retracted: 'Yes is retracted',
  }[answer],
);
const getX = createXScale(-0.5, MESSAGES.length - 0.5);
/** Place of the manifest's entries, in shares of the replica's width. */
const MANIFEST = { left: 0.45, right: 0.99, entryWidth: 0.125 } as const;
const getEntryLeft = scaleLinear([0, MESSAGES.length], [MANIFEST.left, MANIFEST.right]);

describePicture(() => ({
  [`Replica ${getName(replica)}`]: `received ${received.map(abbreviate).join(', ') || 'nothing'}. Cart: ${getCart(received).items.join(', ') || 'empty'}. ${answerText}`,
}));
</script>

<svg x={toPercent(replica * 0.515)} width="48.5%" overflow="visible">
  <rect class="well" y="21" width="100%" height="44" rx="5" />
  <text class="small" x="8" y="35">
    {received.length === MESSAGES.length ? 'Nothing in' : 'In'} transit to {getName(replica)}
  </text>
  <rect class="card" y="68" width="100%" height="93" rx="5" />
  <text class="lane" x="8" y="85">Replica {getName(replica)}</text>
  {#each MESSAGES, slot (slot)}
    <svg x={getX(slot)} y="103" overflow="visible">
      <rect class="slot" x="-15" y="-11" width="30" height="22" rx="4" />
    </svg>
  {/each}
  {#each MESSAGES, message (message)}
    {const slot = $derived(received.indexOf(message))}
    <SharedElement
      name="message {replica} {message}"
      x={getX(slot < 0 ? message : slot)}
      y={slot < 0 ? 51 : 103}
    >
      <g class={['message', { latest: isActive && received.at(-1) === message }]}>
        <rect x="-16" y="-11" width="32" height="22" rx="4" />
        <text y="5" text-anchor="middle">{abbreviate(message)}</text>
      </g>
    </SharedElement>
  {/each}
  <text class="cart" x="100%" dx="-6" y="85" text-anchor="end">
    Cart: {getCart(received).items.join(', ') || 'empty'}
  </text>
  {#if config.hasManifest}
    <text class="small" x="8" y="131">Manifest</text>
    {#each MESSAGES, message (message)}
      {const left = $derived(getEntryLeft(message))}
      <g class={['entry', { arrived: received.includes(message) }]}>
        <rect
          x={toPercent(left)}
          y="118"
          width={toPercent(MANIFEST.entryWidth)}
          height="17"
          rx="2"
        />
        <text x={toPercent(left + MANIFEST.entryWidth / 2)} y="131">{abbreviate(message)}</text>
      </g>
    {/each}
  {:else}
    <text class="small" x="8" y="131">Unsure if more will come</text>
  {/if}
  <g class="answer {answer}">
    <rect y="137" width="100%" height="24" rx="5" />
    <text class="lane" x="8" y="154">{answerText}</text>
  </g>
</svg>

<style>
.card {
  fill: var(--card);
}
.cart {
  font-size: 14px;
}
.entry text {
  font-size: 13px;
  text-anchor: middle;
}
.slot,
.entry:not(.arrived) rect {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 3;
}
:is(.message, .answer, .arrived) rect {
  fill: var(--calm);
}
:is(.message, .answer, .arrived) text {
  fill: var(--on-calm);
  font-weight: 700;
}
.message.latest rect {
  fill: var(--active);
}
.message.latest text {
  fill: var(--on-active);
}
.yes rect {
  fill: var(--fresh);
}
.yes text {
  fill: var(--on-fresh);
}
.retracted rect {
  fill: var(--danger);
}
.retracted text {
  fill: var(--on-danger);
}
@container (max-width: 349px) {
  .cart,
  .entry text {
    font-size: 12px;
  }
}
</style>
