<script lang="ts">
import { formatCount } from '#core/format.ts';
import { countDelaysLeft } from '../../engine/run/adversary-game.ts';
import type { FlpAction, FlpState, SentMessage } from '../../engine/run/types.ts';
import ValencyIcon from '../ValencyIcon.svelte';
import { formatValency } from '../valency-style.ts';
import { type Chip, selectPage } from './tray-view.ts';

/** The messages in flight to each process, as buttons at the end of its lane. */
interface Props {
  state: FlpState;
  lanes: readonly (readonly Chip[])[];
  due: SentMessage | undefined;
  hinted: SentMessage | null;
  act: ((action: FlpAction) => void) | undefined;
  /** Whether the buttons stay out of a step's motion, as those of a second tray have to. */
  isStill?: boolean;
}
const { state, lanes, due, hinted, act, isStill = false }: Props = $props();

const MIN_SLOTS = 5;
/** Number of buttons that fit in every layout. A lane that can scroll clips those that fly in. */
const ALWAYS_FITTING = 4;

/** Number of times that each lane's page has been turned, since the last step or hint. */
let turns = $derived.by(() => {
  void [state, hinted];
  return lanes.map(() => 0);
});

const dueText = $derived.by(() => {
  const left = due ? countDelaysLeft(state) : 0;
  if (left === 0) return 'due now';
  return state.delay > 0 ? `due in ${formatCount(left, 'move')}` : 'due: the oldest';
});
const describeResult = ({ action, valency, hiddenName }: Chip): string =>
  `${hiddenName ? `: ${hiddenName}` : ''} to p${action.p}${valency ? `, then ${formatValency(valency)}` : ''} `;

/** Setting `scrollTop` forces a layout, which only a lane that the reader has scrolled is worth. */
const scrolledLanes = new WeakSet<HTMLElement>();

/** Scrolls a full lane back to its oldest message after each step. */
function showOldest(lane: HTMLElement): void {
  void state;
  if (scrolledLanes.delete(lane)) lane.scrollTop = 0;
}
</script>

{#each lanes as all, p (p)}
  {const hintedIndex = $derived(all.findIndex(({ message }) => message === hinted))}
  {const chips = $derived(selectPage(all, hintedIndex, turns[p]!))}
  <div
    class={[
      'lane',
      { full: chips.length > ALWAYS_FITTING, 'full-column': chips.length > ALWAYS_FITTING / 2 },
    ]}
    onscroll={({ currentTarget }) => scrolledLanes.add(currentTarget)}
    {@attach chips.length > ALWAYS_FITTING && showOldest}
    role="group"
    aria-label="In flight to p{p}"
  >
    <!-- Buttons are reused, since the exit of a removed one would cost a step two more layouts. -->
    {#each { length: Math.max(MIN_SLOTS, chips.length) }, slot (slot)}
      {const chip = $derived(chips[slot])}
      {const isDue = $derived(due !== undefined && chip?.message === due)}
      {const isHinted = $derived(hinted !== null && chip?.message === hinted)}
      <button
        type="button"
        class="has-content"
        hidden={!chip}
        data-name={isStill ? undefined : chip?.id}
        data-shared-id={isStill ? undefined : chip?.id}
        data-from="step {chip?.message?.sent}"
        data-to="step {state.steps + 1}"
        data-enter="last"
        aria-disabled={chip?.isRefused}
        disabled={!act || !chip}
        onclick={() => act?.(chip!.action)}
      >
        {#if chip}
          <span class={['face', chip.valency, { due: isDue, hinted: isHinted }]}>
            {#if chip.valency !== undefined}<ValencyIcon valency={chip.valency} />{/if}
            <span><b>{chip.title}</b>{chip.note}</span>
            <span class="visually-hidden">{describeResult(chip)}</span>
            {#if isDue}<i>{dueText}</i>{:else if isHinted}<i>hint</i>{/if}
          </span>
        {/if}
      </button>
    {/each}
    {#if chips.length < all.length}
      <button
        type="button"
        class="has-content"
        disabled={!act}
        onclick={() => (turns = turns.with(p, turns[p]! + 1))}
      >
        <span class="face"><b>+{all.length - chips.length} more</b></span>
      </button>
    {/if}
  </div>
{/each}

<style>
.lane {
  display: flex;
  flex-wrap: wrap;
  align-content: safe center;
  gap: 4px 6px;
  padding: 8px 0 2px 6px;
}
.full {
  overflow: hidden auto;
  scrollbar-width: thin;
}
@container (min-width: 660px) {
  .lane + .lane {
    box-shadow: 0 -1px var(--rule);
  }
}
button {
  width: var(--chip-width);
  height: 41px;
  padding: 0;
  border: 0;
  background: none;
  &:enabled {
    cursor: pointer;
  }
}
.face {
  position: relative;
  display: flex;
  align-items: center;
  gap: 5px;
  height: 100%;
  padding-left: 6px;
  border: 1.5px solid var(--edge);
  border-radius: 6px;
  background: var(--card);
  color: var(--soft);
  font-size: 12px;
  line-height: 1.15;
  text-align: left;
  white-space: nowrap;
}
b {
  display: block;
  color: var(--ink);
  font-size: 14px;
}
.zero {
  background: var(--a-wash);
}
.one {
  background: var(--b-wash);
}
button:hover:enabled .face {
  border-color: var(--ink);
}
[aria-disabled='true'] .face {
  opacity: 0.45;
}
.due,
.hinted {
  padding-top: 5px;
  box-shadow: 0 0 0 3px var(--tag);
}
.hinted:not(.due) i {
  inset-inline: auto 4px;
}
.hinted {
  --tag: var(--accent);
  --on-tag: var(--on-accent);
}
.due {
  --tag: var(--active);
  --on-tag: var(--on-active);
  border-color: var(--active-line);
}
i {
  position: absolute;
  top: -9px;
  left: 4px;
  padding: 0 4px;
  border-radius: 4px;
  background: var(--tag);
  color: var(--on-tag);
  font-style: normal;
  font-weight: 700;
  line-height: 14px;
}
/* Beside an article's text there are at most two columns, so a full lane has three lower rows. */
@container (660px <= width < 900px) {
  @media not (pointer: coarse) {
    :global(.stage:not([data-min-font])) .full,
    :global(.teaching .is-won) .full-column {
      row-gap: 1px;
      overflow: hidden auto;

      button {
        height: 28px;
      }
      .face,
      b,
      i {
        padding-top: 0;
        font-size: 12px;
        line-height: 1;
      }
    }
  }
}
@media (pointer: coarse) {
  .lane {
    row-gap: 0;
    padding-bottom: 0;
  }
  button {
    height: 44px;
  }
}
@container (max-width: 659px) {
  .lane {
    align-content: start;
    gap: 2px;
    padding: 9px 3px 0;
  }
  button {
    width: 100%;
    height: 44px;
  }
  /* A part of the fifth button shows that the lane scrolls. */
  .full {
    gap: 0;
  }
  .full .face {
    height: 42px;
  }
  .face {
    gap: 3px;
    padding-left: 3px;
  }
  b {
    font-size: 13px;
  }
}
@container (max-width: 339px) {
  .lane {
    padding-inline: 1px;
  }
  .face {
    gap: 2px;
    letter-spacing: -0.04em;
    & > :global(svg) {
      width: 15px;
    }
  }
  b {
    font-size: 12px;
  }
  i {
    left: 0;
  }
}
</style>
