<script lang="ts">
import Menu from '#drawing/controls/Menu.svelte';
import { type Arrival, type BoardControls, type Card, IDS } from './board-view.ts';
import { LANES, place } from './placement.ts';

/** What surrounds the tracks: the pile of dropped cards, a card's preview, and Start ballot. */
interface Props {
  lostCount: number;
  arrival: Arrival | undefined;
  /** Card whose effect is shown. */
  previewed: Card | undefined;
  controls: BoardControls | undefined;
  /** Whether no ballot has started, so that Start ballot is the only move. */
  isEmpty: boolean;
}
const { lostCount, arrival, previewed, controls, isEmpty }: Props = $props();
</script>

<div class="placed head" style={place(LANES.head, 'track / mats')} aria-hidden="true">
  <b>Network</b>
  {#if lostCount > 0}
    <span class="pile">
      <svg viewBox="-14 -11 28 22" aria-hidden="true">
        <rect x="-11" y="-8" width="22" height="16" rx="2" transform="rotate(-12)" />
        <rect x="-11" y="-8" width="22" height="16" rx="2" transform="rotate(6)" />
        <path d="m-4-4 8 8m0-8-8 8" />
      </svg>
      {lostCount} lost
      {#if arrival?.place === 'pile'}<i data-shared-id={IDS.arrival(arrival.card.id)}></i>{/if}
    </span>
  {/if}
</div>
{#if previewed?.effect}
  <p class="placed preview" style={place(LANES.head, 'track / mats')} data-name="preview">
    <span><b>If delivered:</b> {previewed.effect}</span>
  </p>
{/if}
{#if controls?.startChoices?.length}
  {const choices = $derived(controls.startChoices)}
  <span class={['placed start menu', { main: isEmpty }]} style={place(LANES.foot, 'track / mats')}>
    <span aria-hidden="true">Start ballot…</span>
    <Menu
      label="Start a ballot"
      labelPlace="hidden"
      placeholder="Start ballot…"
      data-name="start-ballot"
      options={choices.map(({ label }, index) => [index, label] as const)}
      onchange={(index: number) => choices[index]!.run()}
    />
  </span>
{:else if controls?.start}
  <button
    type="button"
    class={['placed start', { main: isEmpty, hinted: controls.hinted === 'start-ballot' }]}
    style={place(LANES.foot, 'track / mats')}
    data-name="start-ballot"
    onclick={controls.start.run}
  >
    {controls.start.label}
  </button>
{:else if controls?.startNote}
  <span class="placed start-note by-hand" style={place(LANES.foot, 'track / mats')}>
    {controls.startNote}
  </span>
{/if}

<style>
.head {
  display: flex;
  align-items: center;
  justify-content: space-between;
  padding-right: 12px;
  font-size: 13px;

  b {
    font: 800 14px var(--display);
  }
}
.pile {
  position: relative;
  display: flex;
  align-items: center;
  gap: 4px;
  white-space: nowrap;

  i {
    position: absolute;
    inset: 50% auto auto 14px;
  }
}
svg {
  width: 28px;
  height: 22px;
  fill: var(--card);
  stroke: var(--edge);
}
path {
  stroke: var(--danger);
  stroke-width: 2.5;
  stroke-linecap: round;
}
.preview {
  z-index: 2;
  display: grid;
  align-items: center;
  margin: 0 6px 2px 0;
  padding: 0 8px;
  border-radius: 5px;
  background: var(--accent-wash);
  font-size: 13px;
  line-height: 1.1;
  pointer-events: none;
}
.start {
  position: relative;
  place-self: end center;
  height: 32px;
  padding: 0 14px;
  border: 2px solid var(--accent);
  border-radius: 6px;
  background: var(--card);
  box-shadow: 0 2px 0 var(--accent);
  font-size: 14px;
  font-weight: 700;
  line-height: 1.1;
  cursor: pointer;

  &:hover {
    background: var(--accent-wash);
  }
  /* Only the target grows to 44 px, since a higher button would cover the last acceptor's cards. */
  @media (pointer: coarse) {
    @container (width >= 560px) {
      &::after {
        content: '';
        position: absolute;
        inset: -6px -2px -10px;
      }
    }
  }
}
.menu {
  display: grid;
  place-items: center;
  text-align: center;

  &:focus-within {
    outline: 2px solid var(--accent);
    outline-offset: 2px;
  }
  :global(label) {
    display: contents;
  }
  :global(select) {
    position: absolute;
    z-index: 1;
    inset: -6px -2px;
    width: calc(100% + 4px);
    height: calc(100% + 12px);
    opacity: 0;
    cursor: pointer;
  }
}
.start-note {
  place-self: end center;
  margin-bottom: 6px;
  color: var(--soft);
  font-size: 13px;
  text-align: center;
}
.start.main {
  background: var(--accent);
  color: var(--on-accent);
}
@container (width < 560px) {
  .head {
    --depth: track !important;
    flex-direction: column;
    justify-content: start;
    padding: 0;
    font-size: 12px;
    line-height: 1.2;

    b {
      font-size: 12px;
    }
  }
  .pile svg {
    width: 18px;
    height: 15px;
  }
  .preview {
    --lane: 1 / -1 !important;
    --depth: mats !important;
    align-self: start;
    height: 24px;
    margin: 0;
  }
  .start-note {
    --lane: 1 !important;
    font-size: 12px;
  }
  .start {
    --lane: 1 !important;
    place-self: end stretch;
    height: 44px;
    margin: 0 3px 8px 0;
    padding: 0;
    font-size: 13px;
  }
}
</style>
