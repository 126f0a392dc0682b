import { on } from 'svelte/events';

/**
 * Attachment for the result of the reader's own move. The result takes the focus without scrolling,
 * so that its name and description are spoken, and a further press of Enter or Space does nothing.
 * It leaves the focus on the frame slider, and on anything outside its figure.
 */
export function focusResult(result: HTMLElement): () => void {
  const focused = document.activeElement!;
  const isInGame = result.closest('.figure, .game')!.contains(focused);
  // The body has the focus if the move has removed its own button.
  if (isInGame ? !focused.closest('.scrubber') : focused === document.body && document.hasFocus())
    result.focus({ preventScroll: true });
  return on(result, 'keydown', (event) => {
    if (event.key !== ' ' || event.target !== result) return;
    event.preventDefault();
    event.stopPropagation();
  });
}
