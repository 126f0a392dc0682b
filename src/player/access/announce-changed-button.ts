import { getLabel } from './next-action.ts';

/** The caption of a move is announced within this time, and so comes first. */
const DELAY_MS = 250;
/** Changes of a label that are expected, or that a status announces. */
const OBVIOUS_CHANGE = /^(Play>Pause|Pause>Play|.*>Copied|.* ✓)$/;
const LABEL_CHANGES = {
  subtree: true,
  childList: true,
  characterData: true,
  attributeFilter: ['aria-label', 'data-mode'],
};

/**
 * Announces the new name of a focused button that has become another action, until `signal` aborts.
 * The focus does not move then, so a screen reader would say nothing.
 */
export function announceChangedButton(root: HTMLElement, signal: AbortSignal): void {
  const region = document.createElement('span');
  region.className = 'visually-hidden';
  region.setAttribute('aria-live', 'polite');
  let button: Element | null = null;
  let parent: Element | null = null;
  let knownLabel = '';
  let isPressed = false;
  let isPointer = false;
  let timer = 0;

  function announce(): void {
    timer = 0;
    if (!button?.matches(':focus')) return;
    const label = getLabel(button);
    // Playback and scrolling may change a button at every frame.
    const isPassing = !isPressed && root.matches('[data-mode=playing], .unplayed');
    if (label === knownLabel || isPassing) return;
    if (!isPointer && !OBVIOUS_CHANGE.test(`${knownLabel}>${label}`))
      region.textContent = `The button is now: ${label}`;
    knownLabel = label;
    isPressed = false;
  }
  const schedule = () => (timer ||= window.setTimeout(announce, DELAY_MS));
  const observer = new MutationObserver(schedule);

  function watch(): void {
    observer.disconnect();
    region.textContent = '';
    button = root.querySelector(':is(button, [role=button]):focus');
    if (!button) return;
    if (!region.isConnected) root.append(region);
    // Orca can miss a move of the focus from a pressed button to its sibling.
    if (isPressed && button.parentElement === parent) schedule();
    else [knownLabel, isPressed] = [getLabel(button), false];
    parent = button.parentElement;
    observer.observe(root, LABEL_CHANGES);
  }
  root.addEventListener('focusin', watch, { signal });
  const options = { capture: true, signal };
  // A keyboard and a screen reader click without a click count.
  root.addEventListener(
    'click',
    ({ detail }) => ([isPressed, isPointer] = [!detail, detail > 0]),
    options,
  );
  root.addEventListener('keydown', () => (isPressed = isPointer = false), options);
  signal.addEventListener('abort', () => observer.disconnect());
  watch();
}
