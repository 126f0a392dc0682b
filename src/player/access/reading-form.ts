/** Shortens a teaching figure for a screen reader and for the Tab key. */

const CONTROLS = ':is(a, button, input, select, textarea, summary, [tabindex]):not(:disabled)';
const LIVE_REGIONS = '[aria-live], [role=status], [role=alert]';
const SIDE_PARTS = ':scope > .side > .legend, :scope > .side > .state > .panel';
/** With more controls before Back, Step is more than three presses of Tab away. */
const MAX_CONTROLS_BEFORE_BAR = 1;

/** Lists the controls that a part's own styles show, even if the figure is not rendered now. */
function listControls(part: Element): readonly HTMLElement[] {
  const isDisplayed = (element: Element): boolean =>
    getComputedStyle(element).display !== 'none' &&
    (element === part || isDisplayed(element.parentElement!));
  return [...part.querySelectorAll<HTMLElement>(CONTROLS)].filter(isDisplayed);
}

/** Hides the state panel and the legend from screen readers, unless they can be used or announce. */
export function foldSide(figure: Element, isFolded: boolean): void {
  for (const part of figure.querySelectorAll(SIDE_PARTS)) {
    const isNeeded = !isFolded || part.querySelector(LIVE_REGIONS) || listControls(part).length > 0;
    part.ariaHidden = isNeeded ? null : 'true';
  }
}

/** Starts a figure with a button that focuses Step, if many controls come before its bar. */
export function offerSkip(figure: Element, isOffered: boolean): void {
  const findStep = (): HTMLElement | null => figure.querySelector(':scope > footer .step');
  const isFar = (): boolean =>
    [...figure.querySelectorAll(':scope > :is(.stage, .side)')]
      .flatMap(listControls)
      .filter(({ tabIndex }) => tabIndex >= 0).length > MAX_CONTROLS_BEFORE_BAR;
  const present = figure.querySelector(':scope > .skip-to-bar');
  if (!isOffered) present?.remove();
  if (!isOffered || present || !findStep() || !isFar()) return;
  const button = Object.assign(document.createElement('button'), {
    type: 'button',
    className: 'skip-to-bar',
    textContent: 'Skip to playback',
    onclick: () => findStep()?.focus(),
  });
  figure.prepend(button);
}
