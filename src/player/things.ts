/** A part of a picture that has a name, and where it is on the screen. */
export interface Thing {
  readonly element: HTMLElement | SVGElement;
  readonly parent: Element;
  readonly box: DOMRect;
  /** From its parent's units to the screen's; `null` for HTML. */
  readonly matrix: DOMMatrix | null;
  /** Pixels of the screen to one of the page's, of which a slide has more. */
  readonly scale: number;
  /** Its class, which says what state it is in. */
  readonly state: string | null;
  /** The outline of a path. */
  readonly d: string | null;
}
export type Things = ReadonlyMap<string, Thing>;

/** From where a thing stands, in its parent's units; and what else of it is another there. */
export interface Shift {
  readonly x: number;
  readonly y: number;
  readonly form?: Keyframe;
}

const NAMED = ':scope > :is(.stage, .caption, .panel) [data-shared-id]';

const scaleOf = (figure: Element): number =>
  figure.getBoundingClientRect().width / (figure as HTMLElement).offsetWidth || 1;

/** Everything with a name in a figure. Only reads, so that layout is worked out once. */
export function thingsIn(figure: Element): Things {
  const matrices = new Map<Element, DOMMatrix | null>();
  const things = new Map<string, Thing>();
  const scale = scaleOf(figure);
  for (const element of figure.querySelectorAll<HTMLElement | SVGElement>(NAMED)) {
    const parent = element.parentElement!;
    let matrix = matrices.get(parent);
    if (matrix === undefined) {
      matrix = parent instanceof SVGGraphicsElement ? parent.getScreenCTM() : null;
      matrices.set(parent, matrix);
    }
    const box = element.getBoundingClientRect();
    const d = element instanceof SVGPathElement ? element.getAttribute('d') : null;
    const state = element.getAttribute('class');
    things.set(element.dataset.sharedId!, { element, parent, box, matrix, scale, state, d });
  }
  return things;
}

/** Whether nothing has moved: of most things that is so, and it is known without their sizes. */
export function stays(a: Thing, b: Thing): boolean {
  const isSame = (side: 'x' | 'y' | 'width' | 'height') =>
    Math.abs(a.box[side] - b.box[side]) < 0.1;
  return (
    a.element === b.element && a.d === b.d && (['x', 'y', 'width', 'height'] as const).every(isSame)
  );
}

/** How far to another stretch, and no further than it takes: none where one holds the other. */
function gap(from: number, to: number, start: number, end: number): number {
  const [first, last] = [start - from, end - to];
  if (first * last <= 0) return 0;
  return Math.abs(first) < Math.abs(last) ? first : last;
}

const commands = ({ d }: Thing) => d?.replaceAll(/[^a-z]/gi, '');

/** Whether one outline can turn into the other; else it changes when the rest has arrived. */
export const isAlike = (a: Thing, b: Thing): boolean => commands(a) === commands(b);

/** Not every browser can animate an outline; there a line goes as a whole. */
const bends = (): boolean => CSS.supports('d', 'path("M0 0")');

/**
 * To where a thing is in another frame. Words that only grow stay where they are; a rectangle
 * takes its size as well, and a line the ends that it has there.
 */
export function shiftTo({ element, box, matrix, scale, d }: Thing, other: Thing): Shift {
  const [across, down] = [matrix?.a || scale, matrix?.d || scale];
  const at = other.box;
  if (element instanceof SVGRectElement) {
    const width = element.width.baseVal.value + (at.width - box.width) / across;
    const height = element.height.baseVal.value + (at.height - box.height) / down;
    const form = { width: `${Math.max(0, width)}px`, height: `${Math.max(0, height)}px` };
    return { x: (at.x - box.x) / across, y: (at.y - box.y) / down, form };
  }
  if (d !== null && matrix && other.d !== null && other.matrix && bends()) {
    const [x, y] = [(other.matrix.e - matrix.e) / across, (other.matrix.f - matrix.f) / down];
    return { x, y, form: { d: `path("${other.d}")` } };
  }
  return {
    x: gap(box.left, box.right, at.left, at.right) / across,
    y: gap(box.top, box.bottom, at.top, at.bottom) / down,
  };
}

/** Into the middle of something else; along a lane that is wide enough it keeps its place. */
export function shiftInto({ box, matrix, scale }: Thing, at: DOMRect): Shift {
  const x = at.x + at.width / 2 - box.x - box.width / 2;
  const y = at.y + at.height / 2 - box.y - box.height / 2;
  return {
    x: box.left >= at.left && box.right <= at.right ? 0 : x / (matrix?.a || scale),
    y: box.top >= at.top && box.bottom <= at.bottom ? 0 : y / (matrix?.d || scale),
  };
}

/** What style sheets may say of a thing by where it stands, and would not elsewhere. */
const LOOK = [
  'color',
  'background-color',
  'fill',
  'stroke',
  'stroke-width',
  'stroke-dasharray',
  'opacity',
  'text-anchor',
  'font-family',
  'font-size',
  'font-weight',
  'line-height',
];

/** Back in its place for as long as it takes to read what it looks like there. */
function keepLooks(stage: HTMLElement, gone: readonly Thing[]): void {
  for (const { element, parent, matrix } of gone) {
    const picture = matrix ? stage.querySelector('svg') : stage;
    (parent.isConnected ? parent : picture)?.append(element);
  }
  const parts = gone.flatMap(({ element }) => [
    element,
    ...element.querySelectorAll<SVGElement>('*'),
  ]);
  const styles = parts.map((part) => {
    const style = getComputedStyle(part);
    return LOOK.map((name) => `${name}:${style.getPropertyValue(name)}`).join(';');
  });
  for (const [i, part] of parts.entries()) part.style.cssText += `;${styles[i]}`;
}

/** Puts what is gone from a picture over it once more, each thing where it was. */
export function layOver(stage: HTMLElement, gone: readonly Thing[]): HTMLElement {
  const { left, top } = stage.getBoundingClientRect();
  keepLooks(stage, gone);
  const layer = document.createElement('div');
  layer.className = 'gone';
  layer.inert = true;
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  // What is as wide as a share of the picture stays so.
  svg.style.width = `${stage.querySelector('svg.picture')?.clientWidth}px`;
  layer.append(svg);
  for (const { element, box, matrix, scale } of gone) {
    if (matrix) {
      const place = document.createElementNS('http://www.w3.org/2000/svg', 'g');
      const { a, b, c, d, e, f } = matrix;
      const units = [a, b, c, d, e - left, f - top].map((length) => length / scale);
      place.setAttribute('transform', `matrix(${units.join(' ')})`);
      place.append(element);
      svg.append(place);
    } else {
      const place = document.createElement('div');
      // Buttons and tables look as they did in the panel.
      place.className = 'panel';
      const lengths = {
        left: box.x - left,
        top: box.y - top,
        width: box.width,
        height: box.height,
      };
      for (const [name, length] of Object.entries(lengths))
        place.style.setProperty(name, `${length / scale}px`);
      place.append(element);
      layer.append(place);
    }
  }
  stage.append(layer);
  return layer;
}
