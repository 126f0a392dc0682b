<script lang="ts">
import type { ServerView } from './cluster-view.ts';
import { type Seat, toPercent } from './ring.ts';
import Slots from './Slots.svelte';
import { getTermStyle } from './term-colour.ts';

/** Role, term and votes on the outer side of a server, and the button that selects the server. */
interface Props {
  server: ServerView;
  votes: ServerView['votes'];
  seat: Seat;
  isSelected: boolean;
  onselect: (() => void) | undefined;
}
const { server, votes, seat, isSelected, onselect }: Props = $props();
const { name, role, term, timer } = $derived(server);
/** Forms in which the votes keep clear of the links. */
const FORMS = {
  top: 'inline',
  bottom: 'inline',
  flank: 'column',
  lower: 'row',
  corner: 'row',
} as const;
</script>

<div
  class={['seat', seat.place, { east: seat.x > 0.5 }]}
  style:left={toPercent(seat.x)}
  style:top={toPercent(seat.y)}
  data-name="server-{name}"
>
  <div class="texts" aria-hidden="true">
    <div class={['status', { stacked: seat.place === 'flank' }]} style={getTermStyle(term)}>
      <b class={{ crashed: role === 'Crashed' }}>{role}</b>
      <b class="term">term {term}</b>
    </div>

    <div class="countdown">{timer && `timeout in ${timer.ms} ms`}</div>
  </div>
  {#if votes}
    <div class="votes" aria-hidden="true">
      <Slots quorums={votes} label="votes" form={FORMS[seat.place]} />
    </div>
  {/if}
  {#if onselect}
    <button type="button" aria-label="Server {name}" aria-pressed={isSelected} onclick={onselect}
    ></button>
  {/if}
</div>

<style>
.seat {
  --outwards: -1;
  position: absolute;
  line-height: 1.2;
  white-space: nowrap;
}
/* Both are anchors without a width, whose content overflows. */
.texts,
.votes {
  position: absolute;
  display: flex;
  flex-direction: column;
  align-items: center;
  width: 0;
}
.status {
  display: flex;
  align-items: center;
  gap: 0 0.35em;
  white-space: nowrap;
}
.stacked {
  flex-direction: column;
}
.term {
  color: var(--term-ink);
}
.crashed {
  color: var(--danger-ink);
}
.countdown {
  display: var(--countdown, none);
  height: 14px;
  color: var(--soft);
  font-size: 12px;
}
.east {
  --outwards: 1;
}
:is(.top, .bottom) {
  & > .texts {
    left: calc(var(--radius) + 2px);
    align-items: start;
  }
  & > .votes {
    right: calc(var(--radius) + 2px);
    align-items: end;
  }
}
.top > div {
  top: calc(4px - var(--radius));
}
.bottom > div {
  bottom: calc(4px - var(--radius));
}
.flank > .texts,
.corner > .votes {
  bottom: var(--radius);
  left: calc(0.8em * var(--outwards));
}
.flank > .votes {
  top: -1.4em;
  left: calc((var(--radius) + 0.6em) * var(--outwards));
}
:is(.lower, .corner) > .texts {
  top: var(--radius);
}
.corner > .texts {
  left: calc(-1.3em * var(--outwards));
}
.lower > .votes {
  top: -0.8em;
  left: calc((var(--radius) + 2.3em) * var(--outwards));
}
.seat.seat.seat > button {
  top: calc(-1 * var(--radius));
  left: calc(-1 * var(--radius));
  width: calc(2 * var(--radius));
  height: calc(2 * var(--radius));
  border-radius: 50%;

  &[aria-pressed='true'] {
    box-shadow: inset 0 0 0 2.5px var(--accent);
  }
}
</style>
