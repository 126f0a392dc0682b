import { findFigure } from '#catalog/figures.ts';
import {
  type FrameChange,
  type FrameRequest,
  onFrameChange,
  onRequest,
  requestFrame,
} from '#player/figure-events.ts';
import { getPageUrl } from '#player/page-url.ts';
import { prefetchAllowed, readerPresent } from './reader-presence.ts';
import type { MountData } from './start-figure.ts';

/** Margin around the viewport within which figures are hydrated. */
const START_MARGIN = '600px 0px';
/** Idempotent start functions of the figures that are not hydrated yet, by ID. */
const starters = new Map<string, () => Promise<void>>();

/**
 * Finds the figure that the URL names by its present or a former ID. Falls back to the first
 * figure, which shows the notice.
 */
function findLinkedMount(): Element | null {
  const figure = getPageUrl().searchParams.get('figure');
  if (figure === null) return null;
  const named = document.getElementById(figure)?.closest('[data-mount]');
  return named ?? document.querySelector('[data-mount]');
}
const linkedMount = findLinkedMount();

const article = document.querySelector('.article');
const pinning =
  article &&
  readerPresent.then(async () => new (await import('./pinning/pinning.ts')).Pinning(article));

/** Fetches a figure's modules in parallel, and hydrates it. */
async function start(element: HTMLElement, mount: MountData): Promise<void> {
  const [{ startFigure }, resolved] = await Promise.all([
    import('./start-figure.ts'),
    findFigure(mount.topic, mount.figure, mount.scenario, element.dataset.script),
  ]);
  await startFigure(element, mount, resolved, element === linkedMount);
  starters.delete(mount.id);
}

function parseMount(element: Element): MountData {
  return JSON.parse((element as HTMLElement).dataset.mount!) as MountData;
}

/** Handles a click on a pointing sentence or an answer: pins its figure and requests the frame. */
async function onPointerClick(event: MouseEvent): Promise<void> {
  const pointer = (event.target as Element).closest<HTMLElement>(
    'a[data-points], button[data-points]',
  );
  if (!pointer || event.metaKey || event.ctrlKey || event.shiftKey || event.button !== 0) return;
  const { points: figure, frame, scenario } = pointer.dataset;
  if (!document.getElementById(figure!)) return;
  event.preventDefault();
  (await pinning)?.press(figure!, pointer);
  requestFrame({ figure: figure!, frame: frame!, scenario });
}

/** Highlights the sentences that point to a figure's current frame. */
function highlightSentences({ figure, scenario, labels, index }: FrameChange): void {
  for (const pointer of document.querySelectorAll<HTMLElement>(`a[data-points="${figure}"]`)) {
    const { frame, scenario: pointerScenario } = pointer.dataset;
    const isCurrent =
      pointerScenario === scenario && (labels.includes(frame!) || frame === String(index));
    if (isCurrent) pointer.setAttribute('aria-current', 'true');
    else pointer.removeAttribute('aria-current');
  }
}

const observer = new IntersectionObserver(
  (entries) => {
    for (const entry of entries) {
      if (!entry.isIntersecting) continue;
      observer.unobserve(entry.target);
      starters.get(parseMount(entry.target).id)?.();
    }
  },
  { rootMargin: START_MARGIN },
);
for (const element of document.querySelectorAll<HTMLElement>('[data-mount]')) {
  const mount = parseMount(element);
  let started: Promise<void> | undefined;
  starters.set(mount.id, () => {
    started ??= start(element, mount);
    return started;
  });
  // An off-screen iframe gets no intersection events, so an embedded figure starts at once. The
  // host page can defer it with the iframe's `loading` attribute.
  if (window.parent !== window) starters.get(mount.id)!();
  else readerPresent.then(() => observer.observe(element));
}
if (linkedMount) starters.get(parseMount(linkedMount).id)!();
document.addEventListener('click', onPointerClick);
/** Latest request for each figure that is not hydrated yet. */
const pendingRequests = new Map<string, FrameRequest>();
// The request is repeated after hydration. One caused by scrolling does not replace a click.
onRequest((request) => {
  const { figure, isFromScroll } = request;
  const run = starters.get(figure);
  if (!run || (isFromScroll && pendingRequests.get(figure)?.isFromScroll === false)) return;
  if (request.frame !== undefined)
    pendingRequests.set(figure, { ...request, isFromScroll: isFromScroll ?? false });
  run().then(() => {
    const last = pendingRequests.get(figure);
    pendingRequests.delete(figure);
    if (last) requestFrame(last);
  });
});
onFrameChange(highlightSentences);
const deferredPreloads = document.querySelector<HTMLTemplateElement>('template#later');
prefetchAllowed.then(() => deferredPreloads?.replaceWith(deferredPreloads.content));
