/**
 * Scrolls a game's board into view if its buttons are below the window or its caption covers the
 * stage. The top of the board stays in view.
 */
export function revealBoard(board: HTMLElement): void {
  const { top, bottom } = board.getBoundingClientRect();
  const caption = board.querySelector('.game-caption')!.getBoundingClientRect();
  const stage = board.querySelector('.stage')!.getBoundingClientRect();
  const buttons = board.querySelector('.foot .buttons')!.getBoundingClientRect();
  if (buttons.top + buttons.height / 2 <= innerHeight && caption.top >= stage.bottom - 1) return;
  const distance = Math.min(bottom - innerHeight, top);
  if (distance >= 1) scrollBy({ top: distance, behavior: 'instant' });
}
