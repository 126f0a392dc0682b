import { flushSync, mount, unmount } from 'svelte';
import InlineCheck from './InlineCheck.svelte';

let current: ReturnType<typeof mount> | undefined;

/** Starts the search, replacing an earlier one, and brings its result into view. */
export function startCheck(target: HTMLElement): void {
  if (current) unmount(current);
  current = mount(InlineCheck, { target });
  flushSync();
  const result = target.firstElementChild!;
  result.scrollIntoView({ block: 'nearest' });
  const cover = document.querySelector('.pinned > .figure')?.getBoundingClientRect();
  const { top, bottom } = result.getBoundingClientRect();
  if (cover && cover.top < bottom && cover.bottom > top)
    document.querySelector<HTMLElement>('.pinned > .unpin')?.click();
}
