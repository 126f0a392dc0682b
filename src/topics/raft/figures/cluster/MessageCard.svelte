<script lang="ts">
import type { Snippet } from 'svelte';
import type { PlacedMessage } from './place-messages.ts';
import { toPercent } from './ring.ts';
import { getTermStyle } from './term-colour.ts';

/** A message on its link: a card, a dot, or a cross if it does not arrive. `children` is a button. */
const { placed, children }: { placed: PlacedMessage; children: Snippet } = $props();
const { message, x, y, isCard, isDelayed, hidden } = $derived(placed);
const { id, from, to, term, tone, title, brief, payload, obstacle } = $derived(message);
</script>

<div class="spot" style:left={toPercent(x)} style:top={toPercent(y)}>
  <div
    class={[
      'message',
      tone,
      {
        wide: isCard.wide,
        compact: isCard.compact,
        routine: message.isRoutine,
        blocked: obstacle,
        delayed: isDelayed,
      },
    ]}
    style={getTermStyle(term)}
    title={message.details}
    data-shared-id="message {id}"
    data-from="server {from}"
    data-to={obstacle ? undefined : `server ${to}`}
    data-enter="last"
    data-exit="first"
    data-self-styled
  >
    {#if obstacle}
      <b class="cross" aria-hidden="true">×</b>
    {:else if !message.isRoutine}
      <div class="full" aria-hidden="true">
        {title}
        {#if payload}
          <div class="payload" style={getTermStyle(payload.term)}>{payload.text}</div>
        {/if}
      </div>
      <div class="short" aria-hidden="true">{brief}</div>
    {/if}
    {#if hidden > 0 && !obstacle}<b class="more" aria-hidden="true">+{hidden}</b>{/if}
    {@render children()}
  </div>
</div>

<style>
.spot {
  position: absolute;
  display: grid;
  grid-template: max-content / max-content;
  place-content: center;
  width: 0;
  height: 0;
}
/* Without its text, a card is a dot. */
.message {
  position: relative;
  display: grid;
  place-content: center;
  min-width: 15px;
  min-height: 15px;
  border: 1.5px solid var(--term);
  border-radius: 7.5px;
  background: var(--term);
  /* Not inherited, because an exiting card is moved out of the picture. */
  font-size: max(12px, var(--min-font, 0px));
  font-weight: 700;
  line-height: 1.2;
  text-align: center;
  white-space: nowrap;
}
.full,
.short {
  display: none;
  padding: 2px 3px;
}
.request :is(.full, .short) {
  border-radius: 6px;
  background: var(--card);
}
.payload {
  padding: 0 3px;
  border: 1px dashed var(--term);
  border-radius: 4px;
  background: var(--term-wash);
  font-weight: 500;
}
.reply,
.refusal {
  border-width: 2px;
  border-radius: 1em;
  background: var(--card);

  & :is(.full, .short) {
    padding: 2px 5px;
  }
}
.reply.delayed:not(.routine, .blocked) {
  background: var(--active);
  color: var(--on-active);
}
.refusal {
  border-color: var(--danger-ink);
  background: var(--danger-ink);
  color: var(--paper);
}
.blocked {
  width: 18px;
  height: 18px;
  border: 0;
  border-radius: 9px;
  background: var(--board);
  color: var(--danger-ink);
}
.cross {
  font-size: 26px;
  line-height: 18px;
}
.more {
  position: absolute;
  bottom: calc(100% - 4px);
  left: calc(100% - 6px);
  padding: 0 3px;
  border-radius: 7px;
  background: var(--tile);
  color: var(--eye);
}
.message > :global(button) {
  --target: 24px;
  position: absolute;
  top: min(-2px, 50% - var(--target) / 2);
  left: min(-2px, 50% - var(--target) / 2);
  width: max(100% + 4px, var(--target));
  height: max(100% + 4px, var(--target));

  /* The margin of a touch target lies under the other messages, so it never takes their taps. */
  @media (pointer: coarse) {
    &::before {
      position: absolute;
      z-index: -1;
      inset: min(0px, 50% - 22px);
      content: '';
    }
  }
}
:global(.gone) .message > :global(button) {
  display: none;
}
:global([data-min-font]) .compact .short {
  display: block;
}
@container (width >= 720px) {
  .wide .full:not(:global([data-min-font] *)) {
    display: block;
  }
}
@container (width < 720px) {
  .compact .short {
    display: block;
  }
}
/* The ring is smaller than `place-messages.ts` assumes, so requests would cover each other. */
@container (width < 320px) {
  .request .short {
    display: none;
  }
}
</style>
