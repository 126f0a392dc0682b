import { findFigure } from '#catalog/figures.ts';
import type { FigureState } from '#player/frame/figure-state.svelte.ts';
import { shrinkToFit } from './shrink-figures.ts';
import type { MountData } from './start-figure.ts';

/** Figure that a link in the text has opened, and that is not part of the page. */
export interface Guest {
  /** Element that takes the place of another figure's slot. It is hidden unless `current`. */
  readonly slot: HTMLElement;
  readonly figure: FigureState;
}

/** Guests are kept, so that a second press on the link finds the reader's run again. */
const guests = new Map<string, Promise<Guest>>();

async function createGuest(link: HTMLElement, onleave: () => void): Promise<Guest> {
  const mount: MountData = JSON.parse(link.dataset.guest!);
  const [{ startFigure }, resolved] = await Promise.all([
    import('./start-figure.ts'),
    findFigure(mount.topic, mount.figure, mount.scenario),
  ]);
  const slot = Object.assign(document.createElement('div'), { className: 'figure-slot guest' });
  const target = slot.appendChild(document.createElement('div'));
  target.className = 'figure-mount';
  // After the link's paragraph, the figure is near the link in the order of the Tab key.
  link.closest(':is(.dock, .narrative, .article) > *')!.after(slot);
  const figure = await startFigure(target, { ...mount, onleave }, resolved, false);
  shrinkToFit(target);
  return { slot, figure };
}

/** Starts the figure that a link's `data-guest` describes, hidden. A call after a failure tries again. */
export async function loadGuest(
  link: HTMLAnchorElement,
  onleave: () => void = () => {},
): Promise<Guest> {
  const guest = guests.get(link.href) ?? createGuest(link, onleave);
  guests.set(link.href, guest);
  link.ariaBusy = 'true';
  try {
    return await guest;
  } catch (error) {
    guests.delete(link.href);
    throw error;
  } finally {
    link.ariaBusy = null;
  }
}
