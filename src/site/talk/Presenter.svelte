<!-- @component Presents a talk, on the site and in a downloaded file. -->
<script lang="ts">
import { untrack } from 'svelte';
import type { Talk } from '#player/talk/talk.ts';
import { NotesWindow } from './notes-window.svelte.ts';
import PrintNotice from './PrintNotice.svelte';
import { formatHash } from './positions.ts';
import { Presentation } from './presentation.svelte.ts';
import SlideView from './SlideView.svelte';
import Toolbar from './Toolbar.svelte';
import WhatIfView from './WhatIfView.svelte';

const { talk }: { talk: Talk } = $props();
const { slides } = untrack(() => talk);

let main: HTMLElement;
let whatIfView = $state<WhatIfView>();
let areNotesBlocked = $state(false);
const notes = new NotesWindow();

const enterFullScreen = (): void =>
  void document.documentElement.requestFullscreen?.().catch(() => {});
const togglePopover = (id: string) => (): void => void document.getElementById(id)!.togglePopover();

const presentation: Presentation = new Presentation(slides, location.hash, {
  commands: {
    list: togglePopover('slide-list'),
    help: togglePopover('key-list'),
    notes: () => (areNotesBlocked = !notes.open(onkeydown)),
    start: enterFullScreen,
    'full-screen': () =>
      document.fullscreenElement ? void document.exitFullscreen() : enterFullScreen(),
  },
  pressWhatIf: (dir) => whatIfView?.press(dir),
  onmove: (position) => {
    // A figure that is about to be hidden would keep the clicker's keys.
    if (document.activeElement instanceof HTMLIFrameElement) main.focus();
    history.replaceState(null, '', formatHash(position));
  },
});
const { position, slide, whatIf, isTrying, isBlank, playingMs } = $derived(presentation);

function onkeydown(event: KeyboardEvent): void {
  const { key, altKey, ctrlKey, metaKey } = event;
  const target = event.target as Element;
  if (altKey || ctrlKey || metaKey || target.matches('input, textarea, select')) return;
  const activates = key === ' ' ? 'button' : key === 'Enter' && 'a, button';
  if (activates && target.matches(activates) && !presentation.typedNumber) return;
  // Escape also closes the menus.
  if (presentation.press(event) && key !== 'Escape') event.preventDefault();
}

/** After a press with the mouse, Space advances the talk instead of pressing that button again. */
function onclick({ detail, target }: MouseEvent): void {
  if (detail > 0 && (target as Element).matches('nav > button:not([popovertarget])')) main.focus();
}

$effect(() => {
  const states = [isBlank && 'Blank screen', isTrying && 'What-if', playingMs > 0 && 'Playing'];
  notes.show({
    status: [...states, presentation.count].filter(Boolean).join(' · '),
    headline: slide.title,
    paragraphs: slide.notes?.split('\n\n') ?? [],
    nextHeadline: slides[position.slide + 1]?.title ?? 'the end',
  });
});
</script>

<svelte:window {onkeydown} {onclick} onhashchange={() => presentation.open(location.hash)} />
<Toolbar {talk} {presentation} {areNotesBlocked} />
<main bind:this={main} tabindex="-1">
  <div inert={isTrying}><SlideView {presentation} speaker={talk.speaker} /></div>
  {#if whatIf}
    {#key whatIf.slide}
      <WhatIfView bind:this={whatIfView} {presentation} position={whatIf} />
    {/key}
  {/if}
  <p class="typed" role="status">
    {#if presentation.typedNumber}Slide <b>{presentation.typedNumber}</b>, then Enter{/if}
  </p>
</main>
<PrintNotice {talk} />
{#if isBlank}
  <button
    type="button"
    class="blank"
    aria-label="The screen is blank. Show the slide"
    onclick={() => (presentation.isBlank = false)}
  ></button>
{/if}

<style>
main {
  position: relative;
  grid-row: 2;
  overflow: hidden;
  outline: 0;

  > div {
    height: 100%;
  }
}
.typed {
  position: absolute;
  inset: auto auto 12px 12px;
  z-index: 3;
  margin: 0;
  border-radius: 6px;
  background: var(--ink);
  color: var(--card);
  font-size: 20px;

  &:has(b) {
    padding: 6px 14px;
  }
}
.blank {
  position: fixed;
  inset: 0;
  z-index: 4;
  border: 0;
  outline: 0;
  background: black;
  cursor: none;
}
</style>
