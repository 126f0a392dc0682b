<script lang="ts">
import { onMount, untrack } from 'svelte';
import { withoutBase } from '#core/base-path.ts';
import LocalOnlyNotice from '#player/LocalOnlyNotice.svelte';
import QrCode from '#player/QrCode.svelte';
import { isLocalOnly, openRoom, type Room, type TalkUpdate } from '#player/room.ts';
import { followTranslation } from '#player/translation.ts';
import { listSlides, type TalkSlide } from './talk-slides.ts';

interface Props {
  onclose: () => void;
}
const { onclose }: Props = $props();

const slides = listSlides();
let index = $state(0);
const slide = $derived(slides[index]!);
/** Returns the embed path without the frame. Slides with the same path share one iframe. */
const getRunPath = ({ page }: TalkSlide) => withoutBase(page.pathname)!.split('/', 4).join('/');
const run = $derived(getRunPath(slide));

/** Whether the QR code is shown. It links to the room if the host has rooms, else to the frame. */
let showsQrCode = $state(false);
let room = $state.raw<Room>();
const qrUrl = $derived(room?.getUrl(`/follow/#${room.name}`) ?? slide.page.href);
const broadcastSlide = () =>
  room?.send({ run, label: slide.frame, sentence: slide.sentence } satisfies TalkUpdate);

async function toggleQrCode() {
  if (!showsQrCode) room ??= await openRoom();
  showsQrCode = !showsQrCode;
  broadcastSlide();
}

let dialog: HTMLDialogElement;
let iframe: HTMLIFrameElement | undefined = $state();
let notesWindow: Window | null = null;

function goToFrame() {
  iframe?.contentWindow?.postMessage({ lockstep: 1, type: 'goto', f: slide.frame }, '*');
}

/** A figure that is still loading misses messages, so it gets the current frame once it is ready. */
function onmessage({ source, data }: MessageEvent) {
  if (source === iframe?.contentWindow && data?.type === 'ready') goToFrame();
}

function showSlide(next: number) {
  if (next < 0 || next >= slides.length) return;
  const isSameRun = getRunPath(slides[next]!) === run;
  index = next;
  if (isSameRun) goToFrame();
  updateNotes();
  broadcastSlide();
}

function onkeydown(event: KeyboardEvent) {
  const steps: Record<string, number> = { PageDown: 1, ArrowRight: 1, PageUp: -1, ArrowLeft: -1 };
  const step = steps[event.key];
  if (!step) return;
  event.preventDefault();
  showSlide(index + step);
}

/** Writes the current paragraph and the next sentence into the notes window. */
function updateNotes() {
  if (!notesWindow || notesWindow.closed) return;
  const { body } = notesWindow.document;
  const next = slides[index + 1]?.sentence ?? 'the end';
  body.replaceChildren(
    ...[`${index + 1} of ${slides.length}`, slide.paragraph, `Next: ${next}`].map((text) =>
      Object.assign(notesWindow!.document.createElement('p'), { textContent: text }),
    ),
  );
}
function openNotes() {
  notesWindow = window.open('', 'notes', 'popup,width=640,height=720');
  if (!notesWindow) return;
  notesWindow.document.title = 'Notes';
  notesWindow.document.body.style.cssText = 'margin: 24px; font: 22px/1.5 system-ui';
  notesWindow.onkeydown = onkeydown;
  updateNotes();
}

onMount(() => {
  followTranslation(dialog);
  dialog.showModal();
  dialog.requestFullscreen?.().catch(() => {});
  return () => notesWindow?.close();
});
</script>

<svelte:window {onkeydown} {onmessage} />
<dialog bind:this={dialog} aria-label="The article as a talk" {onclose}>
  <p class="sentence" aria-live="polite">{slide.sentence}</p>
  {#key run}
    <!-- The address stays the same within a run, because a new one would load the figure again. -->
    <iframe
      bind:this={iframe}
      src="{untrack(() => slide.page.pathname)}?view=slide"
      title="The current figure"
      inert
    ></iframe>
  {/key}
  {#if showsQrCode && isLocalOnly(qrUrl)}
    <aside><LocalOnlyNotice url={qrUrl} /></aside>
  {:else if showsQrCode}
    <figure>
      <QrCode text={qrUrl} label="QR code for {qrUrl}" />
      <figcaption>{room ? 'Follow on your phone' : 'On your phone'}</figcaption>
    </figure>
  {/if}
  <nav>
    <button
      type="button"
      class="button"
      disabled={index === 0}
      onclick={() => showSlide(index - 1)}
    >
      Back
    </button>
    <button
      type="button"
      class="button main"
      disabled={index === slides.length - 1}
      onclick={() => showSlide(index + 1)}
    >
      Next
    </button>
    <span>{index + 1} of {slides.length}</span>
    <button type="button" class="button" onclick={openNotes}>Notes</button>
    <button type="button" class="button" aria-pressed={showsQrCode} onclick={toggleQrCode}>
      Code
    </button>
    <button type="button" class="button" onclick={() => dialog.close()}>Back to the text</button>
  </nav>
</dialog>

<style>
dialog {
  position: fixed;
  inset: 0;
  width: 100%;
  height: 100%;
  max-width: none;
  max-height: none;
  margin: 0;
  padding: 0;
  border: 0;
  background: var(--board);
  color: var(--ink);
}
dialog[open] {
  display: grid;
  grid-template-rows: auto minmax(0, 1fr) auto;
}
.sentence {
  max-width: 34em;
  min-height: 2.6em;
  margin: 0 auto;
  padding: 3vh 4vw 0;
  font: 800 clamp(20px, 3.2vw, 54px) / 1.25 var(--display);
  text-align: center;
  text-wrap: balance;
}
/* The iframe takes no input, or it would capture the clicker's keys. */
iframe {
  width: 100%;
  height: 100%;
  border: 0;
}
aside,
figure {
  position: absolute;
  right: 24px;
  bottom: 92px;
}
aside {
  width: 300px;
  padding: 0 16px;
  border: 2px solid var(--ink);
  background: var(--card);
}
figure {
  width: 24vh;
  margin: 0;
  background: white;
  color: black;
  text-align: center;
}
figcaption {
  padding-bottom: 8px;
  font-size: 17px;
}
nav {
  display: flex;
  align-items: center;
  gap: 10px;
  padding: 10px 24px 16px;
  background: var(--well);
}
span {
  flex: 1;
  font-family: var(--mono);
  color: var(--soft);
}
button {
  font-size: 17px;
}
</style>
