/** Shortens a teaching figure for a screen reader and for the Tab key. */

const CONTROLS = 'a, button, input, select, textarea, summary, [tabindex]';
const LIVE_REGIONS = '[aria-live], [role=status], [role=alert]';
const SIDE_PARTS =
  ':scope > .side > .legend, :scope > .side > .state > .panel, :scope > .side table';
/** With more controls before Back, Step is more than three presses of Tab away. */
const MAX_CONTROLS_BEFORE_BAR = 1;

/** Lists the controls that a part's own styles show, even if the figure is not rendered now. */
function listControls(part: Element): readonly HTMLElement[] {
  const isDisplayed = (element: Element): boolean =>
    getComputedStyle(element).display !== 'none' &&
    (element === part || isDisplayed(element.parentElement!));
  return [...part.querySelectorAll<HTMLElement>(CONTROLS)].filter(isDisplayed);
}

/**
 * Hides the state panel, its tables and the legend from screen readers, while they can neither be used
 * nor announce anything. Returns the function that shows them again.
 */
export function foldSide(figure: Element): () => void {
  const mark = (isFolded: boolean): void => {
    for (const part of figure.querySelectorAll(SIDE_PARTS)) {
      const isNeeded = !isFolded || part.querySelector(LIVE_REGIONS) || listControls(part)[0];
      part.ariaHidden = isNeeded ? null : 'true';
    }
  };
  const print = matchMedia('print');
  const update = (): void => mark(!print.matches);
  const life = new AbortController();
  const observer = new MutationObserver(update);
  // A step, another layout and the end of printing can each show a control.
  const changes = { childList: true, subtree: true, attributeFilter: ['class'] };
  observer.observe(figure.querySelector(':scope > .side')!, changes);
  addEventListener('resize', update, { signal: life.signal });
  print.addEventListener('change', update, { signal: life.signal });
  update();
  return () => {
    observer.disconnect();
    life.abort();
    mark(false);
  };
}

/** Starts a figure with a button that focuses Step, if many controls come before its bar. */
export function offerSkip(figure: Element, isOffered: boolean): void {
  const findStep = (): HTMLElement | null => figure.querySelector(':scope > footer .step');
  const isFar = (): boolean =>
    [...figure.querySelectorAll(':scope > :is(.stage, .side)')]
      .flatMap(listControls)
      .filter((control) => control.tabIndex >= 0 && !control.matches(':disabled')).length >
    MAX_CONTROLS_BEFORE_BAR;
  const present = figure.querySelector(':scope > .skip-to-bar');
  if (!isOffered) present?.remove();
  if (!isOffered || present || !findStep() || !isFar()) return;
  const button = Object.assign(document.createElement('button'), {
    type: 'button',
    className: 'skip-to-bar',
    ariaLabel: 'Skip to playback',
    onclick: () => findStep()?.focus(),
  });
  figure.prepend(button);
}
