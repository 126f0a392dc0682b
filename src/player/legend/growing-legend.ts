import { listDrawnEntries, listEntries } from './drawn-entries.ts';
import { hideEntries } from './hide-entries.ts';
import { waitForMotion } from './wait-for-motion.ts';

/** Pause before the picture is inspected, which limits the cost during playback and scrubbing. */
const DELAY_MS = 120;
/** A picture with more elements would take too long to inspect, so it gets its whole legend. */
const MAX_ELEMENTS = 2500;

function listNeededEntries(
  root: HTMLElement,
  entries: readonly HTMLElement[],
): readonly HTMLElement[] {
  const isTooLarge = root.getElementsByTagName('*').length > MAX_ELEMENTS;
  // A legend's buttons must not move when another entry appears.
  const hasButtons = entries.some((entry) => entry.parentElement!.querySelector('button'));
  return isTooLarge || hasButtons ? entries : listDrawnEntries(root, entries);
}

/** Hides the entries that a prerendered figure does not draw, unless the figure has started. */
export function trimPrerenderedLegend(root: HTMLElement): void {
  if (root.dataset.legend) return;
  const entries = listEntries(root);
  const needed = listNeededEntries(root, entries);
  hideEntries(
    entries,
    entries.filter((entry) => !needed.includes(entry)),
  );
}

/**
 * Shows each entry of a figure's legend from the time that the figure first draws it, until `signal`
 * aborts. The figure's attribute `data-legend` is `current` while no update is pending.
 */
export function growLegend(root: HTMLElement, signal: AbortSignal): void {
  /** Texts of the entries, whose elements may be replaced or reused. */
  const seen = new Set<string>();
  let appliedTexts = '';
  const changes = new MutationObserver(schedule);
  const resizes = new ResizeObserver(schedule);

  function update(): void {
    const entries = listEntries(root);
    const isUnseen = (entry: HTMLElement): boolean => !seen.has(entry.textContent);
    for (const entry of listNeededEntries(root, entries.filter(isUnseen)))
      seen.add(entry.textContent);
    const texts = entries.map((entry) => entry.textContent).join();
    const isOutdated = entries.some((entry) => isUnseen(entry) !== 'undrawn' in entry.dataset);
    if (isOutdated || texts !== appliedTexts) hideEntries(entries, entries.filter(isUnseen));
    appliedTexts = texts;
    root.dataset.legend = 'current';
    changes.observe(root, { subtree: true, childList: true, attributes: true });
  }

  async function schedule(): Promise<void> {
    if (root.dataset.legend === 'pending') return;
    changes.disconnect();
    root.dataset.legend = 'pending';
    await new Promise((resume) => setTimeout(resume, DELAY_MS));
    if (!signal.aborted && root.querySelector('[data-undrawn]')) await waitForMotion(root);
    if (!signal.aborted) update();
  }

  update();
  resizes.observe(root);
  signal.addEventListener('abort', () => {
    changes.disconnect();
    resizes.disconnect();
  });
}
