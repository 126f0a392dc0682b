<script lang="ts">
import { MESSAGE_NAMES } from '../../engine/game/message-text.ts';
import { type BoardControls, type Card, IDS, isRequest } from './board-view.ts';
import { getLabelSource } from './label-context.ts';
import Piece from './Piece.svelte';
import Tip from './Tip.svelte';

/** A message, which points to its recipient. It keeps its look when it has left its track. */
interface Props {
  card: Card;
  control: BoardControls['card'];
  isHinted: boolean;
  /** Number of tracks. On a phone, narrow ones have room only for short names. */
  laneCount: number;
  /** Receives the card's ID when it is pointed at or focused, and then `null`. */
  onpoint: (id: string | null) => void;
}
const { card, control, isHinted, laneCount, onpoint }: Props = $props();
const getLabels = getLabelSource();
const { full, short } = $derived(getLabels());
const SHORT_NAMES = { '1a': 'prep.', '1b': 'prom.', '2a': 'acc.', '2b': 'acc’d' } as const;
const ballot = $derived(short.ballot(card.ballot));
const part = $derived(`${MESSAGE_NAMES[card.kind]} ${card.ballot}`);
const isReply = $derived(!isRequest(card));
const canPress = $derived(control !== undefined && card.tone !== 'rejected');
</script>

<!-- The tone is no class, because a changed class would start a transition on every step. -->
<span
  class={['backing', { reply: isReply }]}
  data-shared-id={card.id}
  data-from={card.origin}
  data-to={IDS.arrival(card.id)}
  data-enter="last"
  data-exit={isReply ? undefined : 'first'}
>
  <span
    class={['card', { tight: laneCount === 5, cramped: laneCount > 5 }]}
    data-tone={card.tone}
    data-offer={canPress ? (control!.isHarmful ? 'harm' : 'move') : undefined}
    data-part="{part}, {part} {full.member(card.member)}"
  >
    <Tip isForward={isReply} />
    <span class="name" aria-hidden="true">{MESSAGE_NAMES[card.kind]}</span>
    {#if laneCount >= 5}<span class="short" aria-hidden="true">{SHORT_NAMES[card.kind]}</span>{/if}
    <span class="fields" aria-hidden="true">
      {ballot.startsWith('(') ? ballot : `(${ballot})`}
      {#if card.piece !== null}<Piece value={card.piece} isSmall />{/if}
      {#if card.pieceBallot !== null}@{short.ballot(card.pieceBallot)}{/if}
      {#if card.copies > 1}×{card.copies}{/if}
    </span>
    {#if canPress}
      <button
        type="button"
        class={{ hinted: isHinted }}
        data-name={card.id}
        aria-label="{card.tone === 'held' && !control!.isHarmful
          ? 'Release'
          : control!.verb} {card.label}{card.effect && `. If delivered: ${card.effect}`}"
        onclick={() => control!.run(card)}
        onpointerenter={({ pointerType }) => pointerType === 'mouse' && onpoint(card.id)}
        onpointerleave={({ pointerType }) => pointerType === 'mouse' && onpoint(null)}
        onfocus={({ currentTarget }) => currentTarget.matches(':focus-visible') && onpoint(card.id)}
        onblur={() => onpoint(null)}
      ></button>
    {/if}
  </span>
</span>

<style>
/* Keeps the track from showing through a card that recedes. */
.backing {
  position: relative;
  display: grid;
  margin-left: 10px;
  background: var(--board);
}
.card {
  --face: var(--card);
  --line: var(--ink);
  --tip-inset: -1px;
  position: relative;
  display: flex;
  flex-wrap: wrap;
  place-content: center;
  align-items: center;
  min-height: 32px;
  padding: 0 4px 0 0;
  border: 2px solid var(--line);
  border-radius: 2px;
  background: var(--face);
  box-shadow: 0 2px 0 var(--line);
  color: var(--ink);
  font-size: 13px;
  font-weight: 700;
  line-height: 1.05;
}
.reply {
  margin: 0 10px 0 auto;

  .card {
    padding: 0 2px;
  }
}
.fields {
  display: flex;
  align-items: center;
  gap: 1px;
  white-space: nowrap;
}
.name {
  /* The tip reaches into the card, and would cover the first letter. */
  position: relative;
  display: var(--name, inline);
}
.short {
  display: var(--short, none);
}
[data-tone='new'] {
  --face: var(--active);
  --line: var(--on-active);
  color: var(--on-active);
}
@media screen {
  :global(html[data-js]) [data-offer='move']:is([data-tone='plain'], [data-tone='new']) {
    --line: var(--offer, var(--accent));
  }
}
[data-tone='idle'],
[data-tone='held'] {
  --face: var(--board);
  --line: var(--hairline);
  box-shadow: none;
  color: var(--soft);
  font-weight: 450;
}
[data-tone='held'] {
  --line: var(--edge);
  border-style: dashed;
}
[data-offer='harm'],
[data-tone='rejected'] {
  --line: var(--danger);
}
[data-tone='rejected'] {
  color: var(--danger-ink);

  .name,
  .short {
    text-decoration: line-through;
  }
}
.card > button {
  position: absolute;
  inset: -7px -6px;
  min-height: 0;
  padding: 0;
  border: 0;
  border-radius: 6px;
  background: none;
  cursor: pointer;
}
.card:has(button:hover) {
  --face: var(--accent-wash);
  color: var(--ink);
}
@container (width < 560px) {
  .backing {
    grid-template-columns: minmax(0, 1fr);
    margin: 6px 0 0;
  }
  .card {
    min-height: 37px;
    padding: 0;
    font-size: 12px;
    letter-spacing: -0.02em;
    line-height: 1;
  }
  .reply {
    margin: auto 0 6px;
  }
  .fields {
    flex-wrap: wrap;
    justify-content: center;
    gap: 0;
  }
  .card > button {
    inset: -7px -2px -4px;
  }
  .cramped {
    --name: none;
    --short: inline;
  }
}
@container (width < 340px) {
  .tight {
    --name: none;
    --short: inline;
  }
}
</style>
