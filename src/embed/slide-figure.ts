/**
 * The element of a slide file. The Embed panel fetches this as /embed/slide-figure.js, and wraps it
 * in a function whose parameter is `slideFile`. The result runs as a classic script and as a module.
 *
 * The deck does the stepping: the element has an empty fragment for each further stop, and watches
 * which of them are shown. It calls no function of any slide tool.
 */

import type { SlideFile } from './slide-file-data.ts';
import { findSlide, fitFigures, isCentredByScript } from './slide-fit.ts';
import { formatShadow, WHAT_IF_SHARE } from './slide-markup.ts';
import { COPY, repeatSlide } from './slide-pages.ts';
import {
  addFragments,
  afterParsing,
  listFigures,
  listStops,
  numberFragments,
  SHOWN_FRAGMENT,
} from './slide-stops.ts';

declare const slideFile: SlideFile;
const { tag, title, page, hasQuestion, stills, labels, colours } = slideFile;

const MARP_SLIDE = 'svg[data-marpit-svg]';
const CLICKER_KEYS = {
  next: { key: 'PageDown', code: 'PageDown', keyCode: 34 },
  prev: { key: 'PageUp', code: 'PageUp', keyCode: 33 },
};

/** Containers in which reveal.js and Slidev's browser exporter lay out a page for each fragment. */
const PRINT_VIEW = '.pdf-page, #export-content';
/** Addresses of such views. Slidev's command has no container, and reveal.js creates its own late. */
const isPrintAddress =
  /print-pdf|view=print/.test(location.search) || /[?&]print\b/.test(location.href);
const printMedia = matchMedia('print');

/** Returns the number of a stop's frame, or `undefined` for a word that is no label. */
function resolveStop(stop: string): number | undefined {
  if (/^\d+$/.test(stop)) return Number(stop);
  return Object.hasOwn(labels, stop) ? labels[stop] : undefined;
}

function explainMissingStill(stop: string): string {
  if (resolveStop(stop) !== undefined)
    return `This file has no picture of frame ${stop}. Download it with that stop.`;
  const known = ['a frame’s number', ...Object.keys(labels)].join(', ');
  return `No frame is called “${stop}”. A stop is one of: ${known}.`;
}

/** Removes the words that a figure shows until its file has loaded. Vue needs its empty texts. */
function removeMessage({ lastChild }: Element): void {
  if (lastChild instanceof Text && lastChild.data.trim()) lastChild.remove();
}

/** Creates an iframe with the Page. `query` overrides the parameters that it was saved with. */
async function createIframe(query = ''): Promise<HTMLIFrameElement> {
  const bytes = Uint8Array.from(atob(page), (character) => character.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  const html = await new Response(stream).text();
  const iframe = document.createElement('iframe');
  iframe.setAttribute('sandbox', 'allow-scripts allow-popups allow-downloads');
  const srcdoc = html.replace('<html', `<html data-query="${query}"`);
  // The name makes the Page follow cues, as in a lecture. Tab would stop at figures of other slides.
  return Object.assign(iframe, { name: 'lockstep-talk', title, tabIndex: -1, srcdoc });
}

class SlideFigure extends HTMLElement {
  /** `step` fixes the stop for a page of a PDF. */
  static observedAttributes: readonly string[] = ['step', 'stops'];
  /** Printing does not wait for a picture that is first requested in `beforeprint`. */
  static pictures: readonly HTMLImageElement[] = Object.values(stills)
    .flatMap(({ source, upright }) => [source, upright])
    .map((src) => Object.assign(new Image(), { src }));

  readonly #root = this.attachShadow({ mode: 'open' });
  #iframe?: HTMLIFrameElement;
  /** A second copy of the figure with all its controls, so that the slide stays as it is. */
  #whatIf: HTMLIFrameElement | undefined;
  /** Position among the stops, and the stop as the speaker wrote it. */
  #shown?: { readonly step: number; readonly stop: string };

  connectedCallback(): void {
    for (const [target, type, listener] of this.#listeners) target.addEventListener(type, listener);
    // reveal.js moves the slides into its print view, where a running figure is of no use.
    if (this.#isInPrintView) this.#iframe?.remove();
    if (this.#root.firstChild) return;
    if (listStops(this).length === 0) this.setAttribute('stops', slideFile.stops.join(' '));
    this.#root.innerHTML = formatShadow(colours);
    this.#root.querySelector('button')!.onclick = () => this.#openWhatIf();
    // Slidev counts its clicks while it builds the slide, so its lines bring their own fragments.
    if (!this.closest('.slidev-page')) addFragments(this);
    new MutationObserver(() => this.#update()).observe(this, {
      subtree: true,
      attributes: true,
      childList: true,
    });
    this.#update();
    if (this.closest(`[${COPY}], .pdf-page`)) return;
    afterParsing(this, () => this.#joinSlide());
    if (!this.#isInPrintView) void this.#load();
  }

  disconnectedCallback(): void {
    for (const [target, type, listener] of this.#listeners)
      target.removeEventListener(type, listener);
    // An iframe reloads when its slide is moved, as into the scroll view of reveal.js.
    this.#iframe?.classList.remove('ready');
    this.#closeWhatIf();
  }

  attributeChangedCallback(): void {
    if (this.#root.firstChild) this.#update();
  }

  get #isInPrintView(): boolean {
    return isPrintAddress || this.closest(PRINT_VIEW) !== null;
  }

  #joinSlide(): void {
    const slide = findSlide(this);
    if (!slide) return;
    numberFragments(slide);
    this.#fit();
    // The slide gets its size when the deck shows it, and its text changes with fonts and images.
    let width = this.offsetWidth;
    const observer = new ResizeObserver(() => {
      const isStepping = width === this.offsetWidth && slide.querySelector(SHOWN_FRAGMENT);
      width = this.offsetWidth;
      // A resize within an observer's callback would raise a loop error.
      if (!isStepping) requestAnimationFrame(this.#fit);
    });
    for (const each of [this, ...slide.querySelectorAll(':scope > *, .slidev-layout > *')])
      observer.observe(each);
  }

  readonly #fit = (): void => {
    const slide = findSlide(this);
    const hasChanged = slide && fitFigures(slide, listFigures(slide));
    // This makes reveal.js centre the slide again.
    if (hasChanged && isCentredByScript(slide)) dispatchEvent(new Event('resize'));
  };

  /** Marp prints each slide once. */
  readonly #printMarp = (): void => {
    const slide = this.closest(MARP_SLIDE);
    // Another figure of the slide may have done it.
    if (!slide || this.hasAttribute('step')) return;
    this.#fit();
    addEventListener('afterprint', repeatSlide(slide), { once: true });
  };

  /** reveal.js prints a page for each fragment, unless Quarto or the speaker has turned that off. */
  readonly #printReveal = (): void => {
    const slide = this.closest('.pdf-page');
    const isSeparated = listFigures(document).some(
      (figure) => !figure.hasAttribute('step') && figure.querySelector(':not(.visible)'),
    );
    if (slide && !isSeparated && !this.hasAttribute('step')) repeatSlide(slide);
  };

  #getWantedStep(): number {
    if (this.hasAttribute('step')) return Number(this.getAttribute('step')) || 0;
    // An export with one picture of the slide shows how the run ends.
    if (printMedia.matches && !this.#isInPrintView) return Infinity;
    return this.querySelectorAll(SHOWN_FRAGMENT).length;
  }

  readonly #update = (): void => {
    // The parser adds the words about a missing file later, and a deck would read them aloud.
    removeMessage(this);
    const stops = listStops(this);
    const step = Math.min(this.#getWantedStep(), stops.length - 1);
    const [before, stop] = [this.#shown, stops[step]];
    if (stop === undefined || (step === before?.step && stop === before.stop)) return;
    this.#shown = { step, stop };
    this.#closeWhatIf();
    const frame = resolveStop(stop);
    this.#root.querySelector('figure')!.classList.toggle('unknown', frame === undefined);
    this.#root.querySelector('button')!.hidden = frame === undefined || (hasQuestion && step === 0);
    const still = stills[frame ?? -1];
    for (const image of this.#root.querySelectorAll('img')) {
      Object.assign(image, { alt: title, hidden: !still });
      if (still) image.src = image.matches('.upright') ? still.upright : still.source;
    }
    this.#root.querySelector('figcaption')!.textContent =
      still?.caption ?? explainMissingStill(stop);
    // Only a press forwards plays. Every other change jumps.
    this.#cue(before?.step === step - 1 ? before.stop : undefined);
  };

  #cue(from?: string): void {
    const frame = this.#shown!.stop;
    if (resolveStop(frame) === undefined) return;
    this.#iframe?.contentWindow?.postMessage({ type: 'talk:cue', cue: { frame, from } }, '*');
  }

  async #load(): Promise<void> {
    const iframe = await createIframe();
    if (!this.#isInPrintView) this.#iframe = this.#root.appendChild(iframe);
  }

  async #openWhatIf(): Promise<void> {
    const shown = this.#shown!;
    // The button would take the next Space for itself.
    this.#root.querySelector('button')!.blur();
    const iframe = await createIframe(`view=hall&ask=0&f=${resolveStop(shown.stop)}`);
    if (this.#whatIf || shown !== this.#shown) return;
    // The controls need more room than a column has, so a popover puts them over the whole window.
    const cover = Object.assign(document.createElement('div'), {
      className: 'what-if',
      popover: 'manual',
      textContent: 'Press Esc or click here to return to the slide',
      // Until the figure shows, a click that is meant for it would reach the cover.
      onclick: () => iframe.matches('.ready') && this.#closeWhatIf(),
    });
    this.#whatIf = this.#root.appendChild(cover).appendChild(iframe);
    cover.showPopover?.();
  }

  readonly #closeWhatIf = (): void => {
    removeEventListener('focus', this.#closeWhatIf);
    this.#whatIf?.parentElement?.remove();
    this.#whatIf = undefined;
  };

  /** Gives the deck a key that was pressed in an iframe, and with it the focus. */
  #pressKey(init: KeyboardEventInit): void {
    this.#iframe?.blur();
    window.focus();
    this.#closeWhatIf();
    const dispatch = (type: string): boolean =>
      this.dispatchEvent(new KeyboardEvent(type, { ...init, bubbles: true, cancelable: true }));
    dispatch('keydown');
    setTimeout(dispatch, 0, 'keyup');
  }

  readonly #onMessage = ({ source, data }: MessageEvent): void => {
    const iframe = [this.#iframe, this.#whatIf].find((each) => each?.contentWindow === source);
    if (!source || !iframe) return;
    const { type, dir, key, code, keyCode, shiftKey, width } = data ?? {};
    if (type === 'key') this.#pressKey({ key, code, keyCode, shiftKey });
    if (type === 'edge') this.#pressKey(CLICKER_KEYS[dir as 'next' | 'prev']);
    if (type === 'talk:width') {
      const scale = (WHAT_IF_SHARE * iframe.parentElement!.clientWidth) / width;
      iframe.style.setProperty('--scale', String(scale));
    }
    if (type === 'ready' && iframe === this.#iframe) this.#cue();
    if (type !== 'talk:fitted') return;
    iframe.classList.add('ready');
    if (iframe !== this.#whatIf) return;
    iframe.focus();
    // Escape and a click beside the figure both return the focus to the deck.
    addEventListener('focus', this.#closeWhatIf);
  };

  readonly #listeners: readonly (readonly [EventTarget, string, EventListener])[] = [
    [window, 'message', this.#onMessage as EventListener],
    [window, 'resize', this.#fit],
    [window, 'beforeprint', this.#printMarp],
    [window, 'pdf-ready', this.#printReveal],
    [printMedia, 'change', this.#update],
  ];
}

/** If no slide uses this file's tag, it may have been renamed. Each undefined figure then says so. */
function reportUnusedFile(): void {
  if (document.querySelector(tag)) return;
  const advice = `A file has loaded that defines <${tag}>. If it is this figure’s, use that tag here.`;
  for (const figure of listFigures(document).filter((each) => each.matches(':not(:defined)'))) {
    removeMessage(figure);
    figure.append(advice);
  }
}

// A deck may use one file on several slides.
if (!customElements.get(tag)) {
  customElements.define(tag, SlideFigure);
  // Slidev loads the file after its slide, and reveal.js is ready once it has read its Markdown.
  if (document.readyState === 'complete') reportUnusedFile();
  for (const type of ['load', 'ready']) addEventListener(type, reportUnusedFile);
}
