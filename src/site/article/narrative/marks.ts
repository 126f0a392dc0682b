import type { FrameRequest } from '#player/figure-events.ts';
import { TWO_COLUMNS } from '#player/layout/breakpoints.ts';
import type { ViewName } from '#player/views/view.ts';
import { READING_LINE } from '../reading-line.ts';
import { parseMount } from '../running-figures.ts';

/** A figure with the text that accompanies it. */
export interface Scene {
  readonly id: string;
  /** Element that contains the figure and, in one column, the text under which it stays. */
  readonly dock: HTMLElement;
  readonly slot: HTMLElement;
  readonly mount: HTMLElement;
  /** Element at which the figure takes over. */
  readonly start: HTMLElement;
}

/** Place in the text that selects a figure and its frame: a passage, or the start of a scene. */
export interface Mark {
  readonly element: HTMLElement;
  readonly scene: Scene;
  readonly request: FrameRequest;
  readonly isPassage: boolean;
}

/** Tests whether a piece's first figure is still wide, in its place above the text. */
export const isWide = ({ slot }: Scene): boolean => slot.matches('.wide-slot');

export const twoColumns = matchMedia(`screen and ${TWO_COLUMNS}`);
/** The same condition as in `docked-caption.css`. */
const phone = matchMedia('screen and (width < 600px) and (height >= 600px)');

/** Height of the reading line under a docked figure, as a fraction of the space that it leaves. */
const LINE_BELOW_FIGURE = 0.35;
/** Least distance from a docked figure to the line. One notch of a wheel must not hide a passage. */
const MIN_BELOW_FIGURE_PX = 100;
/** Two lines. A folded caption counts as no higher, since the next passage's may be that short. */
const SHORT_CAPTION_PX = 45;
/** Height of the reading line before a short text is scrolled. */
const FIRST_LINE_PX = 200;

function getReadingLine(cover: number): number {
  if (cover === 0) return READING_LINE * window.innerHeight;
  const below = LINE_BELOW_FIGURE * (window.innerHeight - cover);
  return cover + Math.max(below, MIN_BELOW_FIGURE_PX);
}

/** Returns the request of a pointer, or of a passage, which has the view of its first pointer. */
export function readRequest(element: HTMLElement, { id }: Scene): FrameRequest {
  const { scenario, frame } = element.dataset;
  const { show } = (element.querySelector<HTMLElement>('a[data-points]') ?? element).dataset;
  return { figure: id, scenario, frame, show: show as ViewName | undefined };
}

const listPassages = (scene: Scene): Mark[] =>
  Array.from(scene.dock.querySelectorAll<HTMLElement>('.passage'), (element) => ({
    element,
    scene,
    request: readRequest(element, scene),
    isPassage: true,
  }));

/** Lists the marks of one figure. Without passages, it plays to its key frame when it appears. */
function listSceneMarks(dock: HTMLElement, narrative: HTMLElement): Mark[] {
  const mount = dock.querySelector<HTMLElement>('[data-mount]')!;
  const { id, invitation } = parseMount(mount);
  const introduction = narrative.querySelector<HTMLElement>(`[data-introduces="${id}"]`);
  const scene = { id, dock, mount, slot: mount.parentElement!, start: introduction ?? narrative };
  const passages = listPassages(scene);
  const opening = { element: scene.start, scene, request: { figure: id }, isPassage: false };
  if (!introduction || !invitation) return [opening, ...passages];
  if (passages[0])
    return [
      { ...opening, request: { ...passages[0].request, show: undefined, isLeadIn: true } },
      ...passages,
    ];
  const request = { figure: id, frame: String(invitation.to) };
  return [opening, { ...opening, element: dock, request }];
}

export const listMarks = (narrative: HTMLElement): readonly Mark[] =>
  [...narrative.querySelectorAll<HTMLElement>('.dock')].flatMap((dock) =>
    listSceneMarks(dock, narrative),
  );

/** Returns the caption of a figure if a passage can take its place; otherwise `null`. */
export const getFoldingCaption = ({ mount }: Scene): HTMLElement | null =>
  phone.matches ? mount.querySelector(':scope > .figure > .caption:has(~ footer)') : null;

/** Greatest height of each figure since it docked. */
export const greatestHeights = new WeakMap<Scene, number>();

/** Returns the height of the window that a scene's figure covers while it follows a passage. */
function getCover(scene: Scene): number {
  if (!('docked' in scene.dock.dataset)) return 0;
  const folded = Math.min(getFoldingCaption(scene)?.clientHeight ?? 0, SHORT_CAPTION_PX);
  // If a lower scenario raised the line, its own passage would no longer be current.
  const height = Math.max(scene.mount.offsetHeight, greatestHeights.get(scene) ?? 0);
  greatestHeights.set(scene, height);
  return height - folded;
}

/** In a short text, later marks would already be above the line at the top of a tall window. */
function getLineLimit({ dock }: Scene): number {
  const mayBeShort = twoColumns.matches && dock.closest('.padded') !== null;
  return mayBeShort ? FIRST_LINE_PX + window.scrollY / 2 : Number.POSITIVE_INFINITY;
}

function hasPassed({ element, scene, isPassage }: Mark): boolean {
  // A dock has no box beside the text, where its figure appears with the introduction.
  const place = twoColumns.matches && element === scene.dock ? scene.start : element;
  if (isWide(scene) || !place.checkVisibility()) return false;
  const cover = isPassage ? getCover(scene) : 0;
  return place.getBoundingClientRect().top <= Math.min(getReadingLine(cover), getLineLimit(scene));
}

/** Scrolls a passage to the reading line. */
export function scrollToLine({ element, scene }: Mark): void {
  const distance = element.getBoundingClientRect().top - getReadingLine(getCover(scene));
  window.scrollBy({ top: distance + MIN_BELOW_FIGURE_PX / 2, behavior: 'instant' });
}

/** The same, if the passage ends below the window. */
export function bringIntoView(mark: Mark): void {
  if (mark.element.getBoundingClientRect().bottom > window.innerHeight) scrollToLine(mark);
}

/** Finds the last mark whose top edge is at or above the reading line, or else the first. */
export const findCurrentMark = (marks: readonly Mark[]): Mark =>
  marks.findLast(hasPassed) ?? marks[0]!;
