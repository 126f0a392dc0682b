<script lang="ts">
import { onMount, untrack } from 'svelte';
import QrCode from '../player/QrCode.svelte';
import { openRoom, type Room, type TalkUpdate } from '../player/room.ts';

/** What an article says of one frame of a figure. */
interface Slide {
  /** The figure's own page, at that frame. */
  readonly page: URL;
  readonly sentence: string;
  readonly paragraph: string;
}
interface Props {
  /** The parts of sentences that point into a figure, in their order. */
  links: Iterable<HTMLAnchorElement>;
  onclose: () => void;
}
const { links, onclose }: Props = $props();

const sentences = new Intl.Segmenter('en', { granularity: 'sentence' });

/** The sentence of its paragraph that a link stands in. */
function sentenceOf(link: Element, paragraph: Element): string {
  const before = document.createRange();
  before.setStart(paragraph, 0);
  before.setEndBefore(link);
  const found = sentences.segment(paragraph.textContent!).containing(before.toString().length);
  return found?.segment.trim() ?? link.textContent!;
}
const slides: readonly Slide[] = Array.from(
  untrack(() => links),
  (link) => {
    const paragraph = link.closest('p, li')!;
    const page = new URL(link.href);
    return { page, sentence: sentenceOf(link, paragraph), paragraph: paragraph.textContent! };
  },
);

let index = $state(0);
const slide = $derived(slides[index]!);
/** One run is one page; between its frames the figure moves. */
const runOf = ({ page }: Slide) => page.pathname.split('/').slice(0, 4).join('/');
const run = $derived(runOf(slide));
const labelOf = ({ page }: Slide) => page.pathname.split('/')[4]!;

/** For phones: they follow where the host lets them, and else get the figure at this frame. */
let coded = $state(false);
let room = $state.raw<Room>();
const address = $derived(room?.getUrl(`/follow/#${room.name}`) ?? slide.page.href);
const follow = () =>
  room?.send({ run, label: labelOf(slide), sentence: slide.sentence } satisfies TalkUpdate);

async function showCode() {
  if (!coded) room ??= await openRoom();
  coded = !coded;
  follow();
}

let dialog: HTMLDialogElement;
let frame: HTMLIFrameElement | undefined = $state();
let notes: Window | null = null;

function show(next: number) {
  if (next < 0 || next >= slides.length) return;
  const stays = runOf(slides[next]!) === run;
  index = next;
  if (stays) {
    frame?.contentWindow?.postMessage({ lockstep: 1, type: 'goto', f: labelOf(slide) }, '*');
  }
  tell();
  follow();
}

function onkeydown(event: KeyboardEvent) {
  const steps: Record<string, number> = { PageDown: 1, ArrowRight: 1, PageUp: -1, ArrowLeft: -1 };
  const step = steps[event.key];
  if (!step) return;
  event.preventDefault();
  show(index + step);
}

/** The paragraph, and what comes next, for who speaks. */
function tell() {
  if (!notes || notes.closed) return;
  const { body } = notes.document;
  const next = slides[index + 1]?.sentence ?? 'the end';
  body.replaceChildren(
    ...[`${index + 1} of ${slides.length}`, slide.paragraph, `Next: ${next}`].map((text) =>
      Object.assign(notes!.document.createElement('p'), { textContent: text }),
    ),
  );
}
function openNotes() {
  notes = window.open('', 'notes', 'popup,width=640,height=720');
  if (!notes) return;
  notes.document.title = 'Notes';
  notes.document.body.style.cssText = 'margin: 24px; font: 22px/1.5 system-ui';
  notes.onkeydown = onkeydown;
  tell();
}

onMount(() => {
  dialog.showModal();
  dialog.requestFullscreen?.().catch(() => {});
  return () => notes?.close();
});
</script>

<svelte:window {onkeydown} />
<dialog bind:this={dialog} aria-label="The article as a talk" {onclose}>
  <p class="sentence" aria-live="polite">{slide.sentence}</p>
  {#key run}
    <iframe bind:this={frame} src="{slide.page.pathname}?view=slide" title="The figure that it is about" inert></iframe>
  {/key}
  {#if coded}
    <figure>
      <QrCode text={address} label="A code for {address}" />
      <figcaption>{room ? 'Follow on your phone' : 'On your phone'}</figcaption>
    </figure>
  {/if}
  <nav>
    <button type="button" class="button" disabled={index === 0} onclick={() => show(index - 1)}>Back</button>
    <button type="button" class="button main" disabled={index === slides.length - 1} onclick={() => show(index + 1)}>Next</button>
    <span>{index + 1} of {slides.length}</span>
    <button type="button" class="button" onclick={openNotes}>Notes</button>
    <button type="button" class="button" aria-pressed={coded} onclick={showCode}>Code</button>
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
  /* What is pressed is the talk's: a clicker would else be caught in the figure. */
  iframe {
    width: 100%;
    height: 100%;
    border: 0;
  }
  figure {
    position: absolute;
    right: 24px;
    bottom: 92px;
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
