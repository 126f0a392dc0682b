<!-- @component Presents a talk, on the site and in a downloaded file. -->
<script lang="ts">
import { untrack } from 'svelte';
import { withBase } from '#core/base-path.ts';
import { isOfflinePage } from '#player/page-url.ts';
import type { Talk } from '#player/talk/talk.ts';
import Downloads from './Downloads.svelte';
import FollowCode from './FollowCode.svelte';
import { NotesWindow } from './notes-window.svelte.ts';
import { findPosition, formatHash, listPositions } from './positions.ts';
import SlideView from './SlideView.svelte';
import WhatIfView from './WhatIfView.svelte';

const { talk }: { talk: Talk } = $props();
const { slides, home } = untrack(() => talk);
const positions = listPositions(slides);
const sections = [...slides.entries()].filter(
  ([i, { section }]) => section !== slides[i - 1]?.section,
);

let index = $state(findPosition(positions, location.hash));
const position = $derived(positions[index]!);
const slide = $derived(slides[position.slide]!);
const stops = $derived(slide.figure?.stops ?? []);
const frame = $derived(stops[position.stop] ?? '');
const count = $derived(
  `${position.slide + 1} of ${slides.length}${stops.length > 1 ? `, stop ${position.stop + 1} of ${stops.length}` : ''}`,
);
let isTrying = $state(false);
let isWhatIfReady = false;
let areNotesBlocked = $state(false);
let main: HTMLElement;
let menu: HTMLElement;
const notes = new NotesWindow();

function goTo(next: number): void {
  index = Math.max(0, Math.min(next, positions.length - 1));
  isTrying = false;
  // A figure that is about to be hidden would keep the clicker's keys.
  if (document.activeElement instanceof HTMLIFrameElement) main.focus();
  history.replaceState(null, '', formatHash(position));
}

/** A step past the end of a what-if returns to its slide. One that comes while it loads is ignored. */
function step(by: number): void {
  if (!isTrying) goTo(index + by);
  else if (isWhatIfReady) goTo(index);
}

function toggleWhatIf(): void {
  isWhatIfReady = false;
  if (isTrying) goTo(index);
  else isTrying = slide.figure !== undefined;
}

function toggleFullScreen(): void {
  if (document.fullscreenElement) void document.exitFullscreen();
  else document.documentElement.requestFullscreen?.().catch(() => {});
}

function openNotes(): void {
  areNotesBlocked = !notes.open(onkeydown);
}

const KEYS: Readonly<Record<string, () => void>> = {
  ...Object.fromEntries(
    ['pagedown', 'arrowright', 'arrowdown', ' '].map((key) => [key, () => step(1)]),
  ),
  ...Object.fromEntries(['pageup', 'arrowleft', 'arrowup'].map((key) => [key, () => step(-1)])),
  home: () => goTo(0),
  end: () => goTo(positions.length),
  escape: () => goTo(index),
  w: toggleWhatIf,
  f: toggleFullScreen,
  n: openNotes,
};
const onkey = (key: string): void => KEYS[key.toLowerCase()]?.();

function onkeydown(event: KeyboardEvent): void {
  const { key, altKey, ctrlKey, metaKey, target } = event;
  if (altKey || ctrlKey || metaKey || !KEYS[key.toLowerCase()]) return;
  if (key === ' ' && (target as Element).matches('button')) return;
  // Escape also closes the menus.
  if (key !== 'Escape') event.preventDefault();
  onkey(key);
}

/** After a press with the mouse, Space advances the talk instead of pressing that button again. */
function onclick({ detail, target }: MouseEvent): void {
  if (detail > 0 && (target as Element).matches('nav > button:not([popovertarget])')) main.focus();
}

$effect(() => {
  const next = slides[position.slide + 1]?.title ?? 'the end';
  notes.show([count, ...(slide.notes || slide.title).split('\n\n'), `Next: ${next}`]);
});
</script>

<svelte:window
  {onkeydown}
  {onclick}
  onhashchange={() => goTo(findPosition(positions, location.hash))}
/>
<nav class="small-controls" aria-label="Talk">
  <button type="button" class="button section" popovertarget="sections">
    <b>Sections</b>
    {#if slide.section !== slide.title}{slide.section}{/if}
  </button>
  <div id="sections" popover bind:this={menu}>
    {#each sections as [i, { section }] (i)}
      <a
        href={formatHash({ slide: i, stop: 0 })}
        aria-current={section === slide.section}
        onclick={() => menu.hidePopover()}
      >
        {section} <span>{i + 1}</span>
      </a>
    {/each}
  </div>
  <button
    type="button"
    class="button"
    class:main={isTrying}
    disabled={!slide.figure}
    title="Key: W"
    onclick={toggleWhatIf}
  >
    {isTrying ? 'Back to the slide' : 'Controls and what-ifs'}
  </button>
  <button type="button" class="button" title="Key: N" onclick={openNotes}>
    {areNotesBlocked ? 'Allow pop-ups for Notes' : 'Notes'}
  </button>
  {#if document.fullscreenEnabled}
    <button type="button" class="button" title="Key: F" onclick={toggleFullScreen}>
      Full screen
    </button>
  {/if}
  {#if !isOfflinePage()}
    <FollowCode {slide} {frame} {home} />
    <button type="button" class="button" popovertarget="downloads">Download this talk</button>
    <div id="downloads" popover>
      <p>
        In the HTML file the figures run, on any laptop and without a network. PowerPoint has a
        picture of each stop.
      </p>
      <Downloads getTalk={() => talk} />
    </div>
    <a class="button" href={withBase(slide.anchor ? `${home}#${slide.anchor}` : home)}>Close</a>
  {/if}
  <span class="steps">
    <button type="button" class="button" onclick={() => step(-1)}>Back</button>
    <span class="count">{count}</span>
    <button type="button" class="button" onclick={() => step(1)}>Next</button>
  </span>
</nav>
<main bind:this={main} tabindex="-1">
  <div inert={isTrying}><SlideView {slides} {position} {onkey} /></div>
  {#if isTrying && slide.figure}<WhatIfView
      figure={slide.figure}
      {frame}
      {onkey}
      onready={() => (isWhatIfReady = true)}
    />{/if}
</main>

<style>
nav {
  z-index: 3;
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  padding: 0 calc(min(2.4vw, 4.27vh) - 8px);
  border-bottom: 1px solid var(--hairline);
  font-size: max(14px, min(1vw, 1.8vh));
}
:is(nav, .steps) > :global(.button:not(.main)) {
  align-content: center;
  border-color: transparent;
  background: none;
  color: var(--soft);
  text-decoration: none;
}
:is(nav, .steps) > :global(.button:not(.main, :disabled):hover) {
  background: var(--well);
}
.button:disabled {
  opacity: 0.5;
}
.section {
  flex: 1 1 9em;
  overflow: hidden;
  text-align: left;
  text-overflow: ellipsis;
}
b::after {
  content: ' ▾' / '';
  margin-right: 0.5em;
}
.steps {
  display: flex;
  align-items: center;
  margin-left: auto;
  padding-left: 1em;
}
.count {
  min-width: 4.5em;
  font-variant-numeric: tabular-nums;
  text-align: center;
}
[popover] {
  max-width: min(28em, 100vw - 24px);
  max-height: calc(100dvh - 60px);
  margin: 44px 12px auto;
  padding: 0.8em;
  border: 1px solid var(--edge);
  border-radius: 8px;
  background: var(--card);
  color: var(--ink);
  font-size: 1.15em;
}
#downloads {
  margin-left: auto;

  p {
    margin-top: 0;
  }
}
#sections a {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 2em;
  min-height: var(--control-height);
  padding: 0.2em 0.5em;
  text-decoration: none;

  &[aria-current='true'] {
    background: var(--accent-wash);
  }
}
main {
  position: relative;
  overflow: hidden;
  outline: 0;

  > div {
    height: 100%;
  }
}
</style>
