import { measureBox, placeRect, type Size, StageCoordinates } from './coordinates.ts';

/** Measurement of an element with `data-shared-id`; `box` is in viewport coordinates. */
export interface ElementSnapshot {
  readonly element: HTMLElement | SVGElement;
  readonly parent: Element;
  readonly box: DOMRect;
  /** Transform from the parent's units to the viewport; `null` for HTML elements. */
  readonly matrix: DOMMatrix | null;
  /** Size to which the element's percentages refer; `null` for HTML elements. */
  readonly viewportSize: Size | null;
  /** Ratio of viewport pixels to layout pixels, which differs from 1 on a scaled slide. */
  readonly scale: number;
  /** Value of the `class` attribute. */
  readonly className: string | null;
  /** Path data; `null` unless the element is a path. */
  readonly d: string | null;
  /** Geometry in the element's own units; `null` unless it is a rectangle. */
  readonly rect: DOMRect | null;
}
/** Snapshots by shared ID. */
export type ElementSnapshots = ReadonlyMap<string, ElementSnapshot>;

/** Translation in the parent's units, with the size or path data at that position. */
export interface Shift {
  readonly x: number;
  readonly y: number;
  readonly geometry?: Keyframe;
}

const SHARED_ELEMENTS =
  ':scope > :is(.stage, .caption, .side) [data-shared-id]:not([data-removed], [data-removed] *)';

/** Returns `null` for an element that CSS hides, which has no position to travel from. */
function measureElement(
  element: HTMLElement | SVGElement,
  coordinates: StageCoordinates,
): ElementSnapshot | null {
  const box = measureBox(element);
  const isEmpty = box.width + box.height === 0;
  if (isEmpty && box.x === 0 && box.y === 0) return null;
  const matrix = coordinates.getParentMatrix(element);
  const rect = element instanceof SVGRectElement ? coordinates.getRect(element) : null;
  return {
    element,
    parent: element.parentElement!,
    box: isEmpty && rect && matrix ? placeRect(rect, matrix) : box,
    matrix,
    viewportSize: matrix && coordinates.getViewportSize(element as SVGElement),
    scale: coordinates.scale,
    className: element.getAttribute('class'),
    d: element instanceof SVGPathElement ? element.getAttribute('d') : null,
    rect,
  };
}

/** Tests whether an element is in the drawing that `TwoLayouts` hides, where WebKit still gives it a box. */
function isInHiddenLayout(element: Element): boolean {
  const layout = element.closest('g.is-wide-only, g.narrow');
  return layout !== null && getComputedStyle(layout).display === 'none';
}

/** Measures all shared elements of a stage's figure, without changing it, in one layout. */
export function measureSharedElements(stage: HTMLElement): ElementSnapshots {
  const snapshots = new Map<string, ElementSnapshot>();
  const coordinates = new StageCoordinates(stage);
  const figure = stage.parentElement!;
  for (const element of figure.querySelectorAll<HTMLElement | SVGElement>(SHARED_ELEMENTS)) {
    if (isInHiddenLayout(element)) continue;
    const snapshot = measureElement(element, coordinates);
    if (snapshot) snapshots.set(element.dataset.sharedId!, snapshot);
  }
  return snapshots;
}

/** Tests whether an element takes up space. */
export const isDrawn = ({ box }: ElementSnapshot): boolean => box.width + box.height > 0;

/** Tests whether two snapshots have the same node, box and path. */
export function isUnmoved(a: ElementSnapshot, b: ElementSnapshot): boolean {
  const isSame = (side: 'x' | 'y' | 'width' | 'height') =>
    Math.abs(a.box[side] - b.box[side]) < 0.1;
  return (
    a.element === b.element && a.d === b.d && (['x', 'y', 'width', 'height'] as const).every(isSame)
  );
}

/** Returns the smallest offset after which one interval contains the other. */
function getOffset(from: number, to: number, start: number, end: number): number {
  const [first, last] = [start - from, end - to];
  if (first * last <= 0) return 0;
  return Math.abs(first) < Math.abs(last) ? first : last;
}

const getPathCommands = ({ d }: ElementSnapshot) => d?.replaceAll(/[^a-z]/gi, '');

/** Tests whether two paths have the same commands, so that they can be interpolated. */
export const canMorph = (a: ElementSnapshot, b: ElementSnapshot): boolean =>
  getPathCommands(a) === getPathCommands(b);

/**
 * Tests whether path data can be animated, which WebKit cannot do. Otherwise a path is only
 * translated, and has its new shape from the start of the step.
 */
const supportsPathAnimation = (): boolean => CSS.supports('d', 'path("M0 0")');

/**
 * Computes the shift to another snapshot. Text that only grows stays; a rectangle or an element
 * with `data-resizes` also takes the other's size, and a path its data.
 */
export function getShiftTo(
  { element, box, matrix, scale, d, rect }: ElementSnapshot,
  other: ElementSnapshot,
): Shift {
  const [scaleX, scaleY] = [matrix?.a || scale, matrix?.d || scale];
  const target = other.box;
  if (rect) {
    const width = rect.width + (target.width - box.width) / scaleX;
    const height = rect.height + (target.height - box.height) / scaleY;
    const geometry = { width: `${Math.max(0, width)}px`, height: `${Math.max(0, height)}px` };
    return { x: (target.x - box.x) / scaleX, y: (target.y - box.y) / scaleY, geometry };
  }
  if (element.hasAttribute('data-resizes')) {
    const geometry = { width: `${target.width / scale}px`, height: `${target.height / scale}px` };
    return { x: (target.x - box.x) / scale, y: (target.y - box.y) / scale, geometry };
  }
  if (d !== null && matrix && other.d !== null && other.matrix && supportsPathAnimation()) {
    const [x, y] = [(other.matrix.e - matrix.e) / scaleX, (other.matrix.f - matrix.f) / scaleY];
    return { x, y, geometry: { d: `path("${other.d}")` } };
  }
  return {
    x: getOffset(box.left, box.right, target.left, target.right) / scaleX,
    y: getOffset(box.top, box.bottom, target.top, target.bottom) / scaleY,
  };
}

/** Computes the shift to the centre of a box, except on an axis on which the box contains it. */
export function getShiftInto({ box, matrix, scale }: ElementSnapshot, target: DOMRect): Shift {
  const x = target.x + target.width / 2 - box.x - box.width / 2;
  const y = target.y + target.height / 2 - box.y - box.height / 2;
  return {
    x: box.left >= target.left && box.right <= target.right ? 0 : x / (matrix?.a || scale),
    y: box.top >= target.top && box.bottom <= target.bottom ? 0 : y / (matrix?.d || scale),
  };
}
