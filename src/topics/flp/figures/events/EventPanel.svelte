<script lang="ts">
import { isSameValue } from '#core/timeline.ts';
import { attachArrowKeys } from '#drawing/arrow-keys.ts';
import { hold } from '#player/motion/hold.svelte.ts';
import type { FlpAction, FlpState } from '../../engine/run/types.ts';
import { hasFewMessages } from '../configuration/configuration-view.ts';
import ValencyIcon from '../ValencyIcon.svelte';
import { formatValency, getValencyStyle } from '../valency-style.ts';
import CrashButtons from './CrashButtons.svelte';
import { type EventOption, foldIdleEvents } from './event-options.ts';

/** A button for each enabled event, and one to crash each process. */
interface Props {
  state: FlpState;
  options: readonly EventOption[];
  showsValency: boolean;
  act: ((action: FlpAction) => void) | undefined;
}
const { state, options, showsValency, act }: Props = $props();
const isDense = $derived(!hasFewMessages(state));
const enabled = $derived(isDense ? foldIdleEvents(state, options) : options);
const getShown = hold(() => enabled);
/** A sender with a round leaves room only for the symbol of a valency. */
const hasRounds = $derived(state.config.protocol.name === 'majority-rounds');

/** Event under the pointer when it went down. During a step, it is one of the previous frame. */
let pointed: FlpAction | null = null;

/** Takes the event that was pressed if it is still enabled, or else the one that gets its place. */
function take({ detail }: MouseEvent, slot: number): void {
  const same = enabled.find(({ action }) => detail > 0 && isSameValue(action, pointed));
  const option = same ?? enabled[slot] ?? enabled.at(-1);
  if (option) act?.(option.action);
}
</script>

<header>
  <h3>Enabled events</h3>
  {#if showsValency}<span class="wide">lead to</span>{/if}
  <span class="narrow">∅: a step without a message</span>
</header>
<div class="enabled-events">
  <div class={['events', { dense: isDense }]} data-arrows="" {@attach act && attachArrowKeys(1)}>
    {#each getShown() as { name, effect, tag, valency, hasEffect, next, action }, i (i)}
      {const result = $derived(showsValency && next ? formatValency(valency) : '')}
      <button
        type="button"
        class={['has-content', { idle: !hasEffect || !next }]}
        style={getValencyStyle(showsValency ? valency : null)}
        data-name="event-{i}"
        title={effect}
        disabled={!act}
        onpointerdown={() => (pointed = action)}
        onclick={(event) => take(event, i)}
      >
        <b class="event">{name}</b>
        <span class="effect">{effect}</span>
        <span class="result">
          {#if result}<ValencyIcon {valency} /><b class={{ 'visually-hidden': hasRounds }}>
              {result}
            </b>{/if}
          <span class="tag">{result ? `${hasRounds ? '' : '· '}${tag}` : effect}</span>
        </span>
      </button>
    {/each}
  </div>
  <p class="wide">
    (p, m): process p receives message m. With ∅, p takes a step without a message.
  </p>
  <div class="crashes"><CrashButtons {state} {act} /></div>
</div>

<style>
header,
.result {
  display: flex;
  align-items: center;
  gap: 4px;
}
header {
  justify-content: space-between;
  margin: -2px 0 2px;
}
header span,
p {
  font-size: 13px;
  line-height: 1.15;
  color: var(--soft);
}
.narrow,
.tag {
  display: none;
}
.events {
  display: grid;
  grid-auto-rows: minmax(35px, 46px);
  grid-template-columns: minmax(0, 1fr);
  gap: 3px;
  height: 223px;
  overflow: hidden auto;
  scrollbar-width: thin;
}
.events button {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-content: center;
  min-height: 0;
  padding: 0 7px;
  border-color: var(--line);
  background: var(--wash);
  color: var(--ink);
  font-size: 13px;
  font-weight: 400;
  line-height: 1.15;
  text-align: left;
  white-space: nowrap;
}
.events button:hover:enabled {
  box-shadow: inset 0 0 0 1px var(--line);
}
.events .idle {
  border-style: dashed;
  background: none;
}
.event {
  font-size: 14px;
}
.effect,
.tag {
  color: var(--soft);
}
.result {
  grid-area: 1 / 2 / 3;
  flex-direction: row-reverse;
}
@container (width >= 600px) {
  .events {
    grid-auto-rows: 38px;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    height: 79px;
  }
}
/* Two columns, with the valency in place of the effect. */
.dense {
  grid-auto-rows: minmax(38px, 46px);
  grid-template-columns: repeat(2, minmax(0, 1fr));
  button {
    padding: 0 4px;
    font-size: 12px;
  }
  .event {
    font-size: 13px;
  }
  .effect {
    display: none;
  }
  .result {
    grid-area: 2 / 1;
    flex-direction: row;
    gap: 3px;
    height: 18px;
  }
  .tag {
    display: inline;
  }
}
@container (width >= 600px) {
  .dense {
    grid-auto-rows: 38px;
    grid-template-columns: repeat(4, minmax(0, 1fr));
  }
}
@media (max-width: 899px) {
  .wide,
  .effect {
    display: none;
  }
  .narrow,
  .tag {
    display: inline;
  }
  .events {
    grid-auto-rows: 44px;
    grid-template-columns: repeat(auto-fill, minmax(138px, 1fr));
    height: 91px;
    margin-bottom: 5px;
  }
  .dense {
    height: 138px;
  }
  .events button {
    padding: 0 4px;
    font-size: 12px;
  }
  .result {
    grid-area: 2 / 1;
    flex-direction: row;
  }
}
/* Beside the picture, one line for each event leaves room for its sender. */
@media (min-width: 900px) and (pointer: fine) {
  @container (width < 600px) {
    .dense {
      grid-auto-rows: minmax(24px, 34px);
      grid-template-columns: minmax(0, 1fr);
      .result {
        grid-area: 1 / 2;
      }
    }
  }
}
/* In an article the picture has the controls, and this list is under All controls. */
:global(.figure.teaching > .side > .state):has(.enabled-events) {
  display: none;
}
</style>
