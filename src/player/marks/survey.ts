import { measureBox, StageCoordinates } from '../motion/coordinates.ts';
import {
  type Box,
  coverRing,
  getArea,
  grow,
  growUpTo,
  joinRings,
  type Point,
  type Ring,
} from './geometry.ts';
import { createObstacle, type Obstacle } from './place-tag.ts';

/** Distance of a ring from its part, and the radius of its corners around a square one. */
const PADDING_PX = 4;
const LEAST_RADIUS_PX = 6;
/** Distance that the middle of a ring's line keeps from other texts. */
const CLEARANCE_PX = 2;
const LEADING_PX = 1.5;
/** Cost of covering a square pixel of a text or a button, and of a shape. */
const TEXT_WEIGHT = 4;
const SHAPE_WEIGHT = 1;
/** Factors for that cost in a part that recedes, and in one that the sentence needs. */
const RECEDED_FACTOR = 0.2;
const SPARED_FACTOR = 5;
/** A larger shape that is no part is a background, of which a tag hides nothing. */
const BACKGROUND_AREA = 9000;
const PATH_STEP_PX = 10;
const MAX_PATH_POINTS = 60;
/** Length by which a tag may reach into its host's padding. */
const OVERHANG_PX = 4;

/** Tests whether an element is drawn. In WebKit, `checkVisibility` misses a hidden SVG group. */
export function isDrawn(element: Element): boolean {
  const { width, height } = element.getBoundingClientRect();
  return (
    width + height > 0 &&
    element.checkVisibility({ visibilityProperty: true }) &&
    !element.closest('.gone, .visually-hidden')
  );
}

/** Measures the content of a stage or a panel, in its own layout pixels. */
export class Survey {
  readonly #host: HTMLElement;
  readonly #origin: DOMRect;
  readonly #coordinates: StageCoordinates;

  constructor(host: HTMLElement) {
    this.#host = host;
    this.#origin = host.getBoundingClientRect();
    this.#coordinates = new StageCoordinates(host);
  }

  /** Area in which a tag may stand: the picture without its legend, or else the whole host. */
  get bounds(): Box {
    const { paddingTop, paddingLeft } = getComputedStyle(this.#host);
    // An export cuts most of the padding off.
    const [y, x] = [paddingTop, paddingLeft].map((padding) =>
      Math.max(2, Number.parseFloat(padding) - OVERHANG_PX),
    ) as [number, number];
    const { width, height } = this.#toBox(this.#origin);
    const whole = { x, y, width: width - 2 * x, height: height - y - 2 };
    const legend = this.#host.querySelector(':scope .legend, :scope > .state-line');
    if (!legend || !isDrawn(legend)) return whole;
    return { ...whole, height: this.#toBox(legend.getBoundingClientRect()).y - whole.y };
  }

  /** Returns the rings of parts, which leave the texts around them legible. */
  measureRings(parts: readonly Element[]): readonly Ring[] {
    const texts = [...this.#host.querySelectorAll('text')].filter(
      (text) => !parts.includes(text) && isDrawn(text),
    );
    return joinRings(parts.map((part) => this.#measureRing(part, texts)));
  }

  /** Returns the ring of a part, which follows a slanted line and the corners of a round shape. */
  #measureRing(part: Element, texts: readonly Element[]): Ring {
    const shapes = part instanceof SVGGElement ? [...part.children] : [part];
    if (shapes.every((shape) => shape instanceof SVGLineElement) && shapes[0]) {
      const [line, ...others] = shapes.map((shape) => this.#measureLine(shape));
      const isOneLine = others.every(
        ({ width, angle }) => width === line!.width && angle === line!.angle,
      );
      if (isOneLine) return { ...line!, ...grow(line!, PADDING_PX), radius: LEAST_RADIUS_PX };
    }
    const own = this.#measure(part);
    const neighbours = texts
      .filter((text) => !part.contains(text))
      .map((text) => this.#measure(text));
    const box = growUpTo(
      own,
      PADDING_PX,
      neighbours.map((each) => grow(each, CLEARANCE_PX)),
    );
    const radius = Math.max(LEAST_RADIUS_PX, this.#measureCorner(part, own) + PADDING_PX);
    return { ...box, angle: 0, radius: Math.min(radius, box.width / 2, box.height / 2) };
  }

  /** Lists all that the host draws. It matters less in `receded` parts, and more in `spared` ones. */
  listObstacles(receded: readonly Element[], spared: readonly Element[]): readonly Obstacle[] {
    const [faint, needed] = [receded, spared].map(
      (parts) => new Set(parts.flatMap((part) => [part, ...part.querySelectorAll('*')])),
    );
    return [...this.#host.querySelectorAll('*')].flatMap((element) => {
      // Following a curve is slow, and one that recedes matters little.
      if (element instanceof SVGPathElement && faint!.has(element)) return [];
      const isText = element.matches('text, button, select, input, textarea');
      const boxes = this.#cover(element, isText);
      if (boxes.length === 0 || !isDrawn(element)) return [];
      const kind = isText || element instanceof HTMLElement ? TEXT_WEIGHT : SHAPE_WEIGHT;
      const factor = faint!.has(element)
        ? RECEDED_FACTOR
        : needed!.has(element)
          ? SPARED_FACTOR
          : 1;
      return boxes.map((box) => createObstacle(box, kind * factor));
    });
  }

  /** Measures an element. An SVG text counts without the space above and below its letters. */
  #measure(element: Element): Box {
    const box = this.#toBox(measureBox(element));
    if (!(element instanceof SVGTextElement)) return box;
    return { ...box, y: box.y + LEADING_PX, height: box.height - 2 * LEADING_PX };
  }

  /** Covers with boxes what an element itself draws. */
  #cover(element: Element, isText: boolean): readonly Box[] {
    // A button without text is an invisible target over the picture.
    if (element.matches('button') && !element.textContent.trim()) return [];
    if (isText) return [this.#toBox(element.getBoundingClientRect())];
    if (element instanceof HTMLElement) return this.#coverWords(element);
    if (element instanceof SVGLineElement) return coverRing(this.#measureLine(element));
    if (!(element instanceof SVGGeometryElement)) return [];
    const { fill, stroke } = getComputedStyle(element);
    if (fill === 'none' && stroke === 'none') return [];
    if (fill === 'none' && element instanceof SVGPathElement) return this.#coverPath(element);
    const box = this.#toBox(element.getBoundingClientRect());
    return getArea(box) < BACKGROUND_AREA || element.closest('[data-part]') ? [box] : [];
  }

  #coverWords(element: HTMLElement): readonly Box[] {
    const range = new Range();
    return [...element.childNodes].flatMap((node) => {
      if (!(node instanceof Text) || !node.data.trim()) return [];
      range.selectNode(node);
      return Array.from(range.getClientRects(), (rect) => this.#toBox(rect));
    });
  }

  #coverPath(path: SVGPathElement): readonly Box[] {
    if (!isDrawn(path)) return [];
    const length = path.getTotalLength();
    const convert = this.#getConverter(path);
    const count = Math.min(MAX_PATH_POINTS, Math.ceil(length / PATH_STEP_PX));
    return Array.from({ length: count }, (_, i) => {
      const point = convert(path.getPointAtLength(((i + 0.5) * length) / count));
      return grow({ ...point, width: 0, height: 0 }, PATH_STEP_PX / 3);
    });
  }

  /** Returns the rectangle that a line's stroke fills. */
  #measureLine(line: SVGLineElement): Ring {
    const { x, y, width, height } = line.getBBox();
    const [dx, dy] = [
      line.x2.baseVal.value - line.x1.baseVal.value,
      line.y2.baseVal.value - line.y1.baseVal.value,
    ];
    const isRising = dx * dy < 0;
    const convert = this.#getConverter(line);
    const from = convert({ x, y: isRising ? y + height : y });
    const to = convert({ x: x + width, y: isRising ? y : y + height });
    const length = Math.hypot(to.x - from.x, to.y - from.y);
    const thickness = Number.parseFloat(getComputedStyle(line).strokeWidth);
    return {
      x: (from.x + to.x - length) / 2,
      y: (from.y + to.y - thickness) / 2,
      width: length,
      height: thickness,
      radius: 0,
      angle: Math.atan2(to.y - from.y, to.x - from.x),
    };
  }

  /** Returns the corner radius of the shape that fills a part's box, if there is one. */
  #measureCorner(part: Element, box: Box): number {
    if (part instanceof HTMLElement)
      return Number.parseFloat(getComputedStyle(part).borderTopLeftRadius) || 0;
    const outline = [part, ...part.querySelectorAll('rect, circle')].find(
      (shape) =>
        shape.matches('rect, circle') &&
        getArea(this.#toBox(shape.getBoundingClientRect())) > 0.9 * getArea(box),
    );
    if (outline instanceof SVGRectElement) return outline.rx.baseVal.value;
    return outline ? box.width / 2 : 0;
  }

  /** Returns the conversion from a shape's own units. */
  #getConverter(shape: SVGGeometryElement): (point: Point) => Point {
    const { a, b, c, d, e, f } = Array.from(shape.transform.baseVal).reduce(
      (total, { matrix }) => total.multiply(matrix),
      this.#coordinates.getParentMatrix(shape) ?? new DOMMatrix(),
    );
    return ({ x, y }) =>
      this.#toBox({ x: a * x + c * y + e, y: b * x + d * y + f, width: 0, height: 0 });
  }

  #toBox({ x, y, width, height }: Box): Box {
    const { scale } = this.#coordinates;
    return {
      x: (x - this.#origin.x) / scale,
      y: (y - this.#origin.y) / scale,
      width: width / scale,
      height: height / scale,
    };
  }
}
