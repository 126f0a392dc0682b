import type { Attachment } from 'svelte/attachments';

const OFFSETS: Readonly<Record<string, (columns: number) => number>> = {
  ArrowLeft: () => -1,
  ArrowRight: () => 1,
  ArrowUp: (columns) => -columns,
  ArrowDown: (columns) => columns,
};

/**
 * Creates a roving tabindex for the buttons of a grid with `columns` buttons in a row. The grid
 * also needs `data-arrows`, which keeps the figure from stepping on the same keys.
 */
export function attachArrowKeys(columns: number): Attachment<HTMLElement> {
  return (grid) => {
    const cells = () => [...grid.querySelectorAll<HTMLElement>('button')];
    const setTabStop = (chosen: HTMLElement | undefined) => {
      for (const cell of cells()) cell.tabIndex = cell === chosen ? 0 : -1;
    };
    const onKeyDown = (event: KeyboardEvent) => {
      const step = OFFSETS[event.key]?.(columns);
      const all = cells();
      const next = step && all[all.indexOf(event.target as HTMLElement) + step];
      if (!next) return;
      event.preventDefault();
      next.focus();
    };
    const onFocusIn = (event: FocusEvent) => setTabStop(event.target as HTMLElement);
    /** Keeps the focus on the figure after a click, so that arrow keys still step it. */
    const onPointerDown = (event: PointerEvent) => {
      event.preventDefault();
      grid.closest<HTMLElement>('section[tabindex]')?.focus({ preventScroll: true });
    };
    setTabStop(cells()[0]);
    // A new button is a tab stop by default.
    const observer = new MutationObserver(() => {
      const all = cells();
      setTabStop(all.find((cell) => cell === document.activeElement) ?? all[0]);
    });
    observer.observe(grid, { childList: true, subtree: true });
    grid.addEventListener('pointerdown', onPointerDown);
    grid.addEventListener('keydown', onKeyDown);
    grid.addEventListener('focusin', onFocusIn);
    return () => {
      observer.disconnect();
      grid.removeEventListener('pointerdown', onPointerDown);
      grid.removeEventListener('keydown', onKeyDown);
      grid.removeEventListener('focusin', onFocusIn);
    };
  };
}
