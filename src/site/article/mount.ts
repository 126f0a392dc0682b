import { type FrameChange, onFrameChange, onRequest } from '#player/browser/figure-events.ts';
import { isEmbedPage } from '#player/browser/page-url.ts';
import { retryLoad } from '#player/loading/retry-load.ts';
import { figuresLaidOut } from './deferred-layout.ts';
import type { Narrative } from './narrative/narrative.ts';
import { nextTask } from './next-task.ts';
import { prefetchAllowed, readerPresent } from './reader-presence.ts';
import { linkedMount, startForRequest, startOnce } from './running-figures.ts';
import { shrinkToFit } from './shrink-figures.ts';

/** Margin around the viewport within which figures are hydrated. */
const START_MARGIN = '600px 0px';

async function loadText(narrative: HTMLElement): Promise<Narrative> {
  const [{ Narrative }] = await Promise.all([
    retryLoad(() => import('./narrative/narrative.ts')),
    figuresLaidOut,
  ]);
  return Narrative.start(narrative);
}
const narrative = document.querySelector<HTMLElement>('.narrative');
const text = narrative && readerPresent.then(() => loadText(narrative));

/** A click with a modifier key still opens the link's page, for example in a new tab. */
async function onClick(event: MouseEvent): Promise<void> {
  const control = (event.target as Element).closest<HTMLElement>(
    'a[data-points], a[data-guest], [data-predict] button, [data-reads-on]',
  );
  if (!text || !control || event.metaKey || event.ctrlKey || event.shiftKey || event.button !== 0)
    return;
  event.preventDefault();
  const { scrollY } = window;
  const started = await text;
  // The script may arrive after the reader has moved on.
  if (Math.abs(window.scrollY - scrollY) < innerHeight) started.press(control);
}

/** Marks the sentences that point to a figure's current frame. */
function markSentences({ figure, scenario, labels, index }: FrameChange): void {
  for (const pointer of document.querySelectorAll<HTMLElement>(`a[data-points="${figure}"]`)) {
    const { frame, scenario: pointerScenario } = pointer.dataset;
    const isCurrent =
      pointerScenario === scenario && (labels.includes(frame!) || frame === String(index));
    if (isCurrent) pointer.setAttribute('aria-current', 'true');
    else pointer.removeAttribute('aria-current');
  }
}

/** The first figure is on the screen before it starts, and must not open with its whole legend. */
async function trimFirstLegend(): Promise<void> {
  const figure = document.querySelector<HTMLElement>('[data-mount] > .figure');
  if (!figure || document.documentElement.dataset.view === 'slide') return;
  const legend = await import('#player/legend/growing-legend.ts').catch(() => null);
  legend?.trimPrerenderedLegend(figure);
}

/**
 * Activates the links that `optimize-html.ts` has listed. Together they would be one long task on a
 * slow phone, so each gets a task, unless a reader is already waiting for the figure.
 *
 * An embed page whose figure is starting would request each script twice, so it preloads modules
 * instead. Other pages must not, because Firefox and WebKit never fetch a module again after its
 * preload has failed. WebKit does repeat a failed import, and has no prefetch to replace.
 */
async function requestFirstFigure(isReaderPresent: boolean): Promise<void> {
  const preloads =
    isReaderPresent && isEmbedPage() && document.createElement('link').relList.supports('prefetch');
  const links = document.querySelector<HTMLTemplateElement>('template#later')?.content.children;
  for (const link of [...(links ?? [])]) {
    if (preloads) link.setAttribute('rel', 'modulepreload');
    // In the body, a link would restyle the figure that follows it.
    document.head.append(link);
    await Promise.race([readerPresent, nextTask()]);
  }
}

// Beside the text, all figures but the current one are outside the viewport.
const observer = new IntersectionObserver(
  (entries) => {
    for (const { isIntersecting, target } of entries) {
      if (!isIntersecting) continue;
      observer.unobserve(target);
      startOnce(target as HTMLElement);
    }
  },
  { rootMargin: START_MARGIN },
);
for (const element of document.querySelectorAll<HTMLElement>('[data-mount]')) {
  shrinkToFit(element);
  // An off-screen iframe gets no intersection events, so an embedded figure starts at once. The
  // host page can defer it with the iframe's `loading` attribute.
  if (window.parent !== window || element === linkedMount) startOnce(element);
  else readerPresent.then(() => observer.observe(element));
}
prefetchAllowed.then(trimFirstLegend);
document.addEventListener('click', onClick);
onRequest(startForRequest);
onFrameChange(markSentences);
// The requests would compete with the layout for the processor.
Promise.race([readerPresent.then(() => true), figuresLaidOut.then(() => false)]).then(
  requestFirstFigure,
);
