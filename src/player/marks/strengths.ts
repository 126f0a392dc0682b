import { type Colour, findStrength, type Layer } from './contrast.ts';
import { isDrawn } from './survey.ts';

/** Layer, with the element that paints it and the one with which it recedes, if any. */
interface Fill extends Layer {
  readonly element: Element;
  readonly box: DOMRect;
  readonly owner: Element | undefined;
}

/** Elements that recede, each with the words of its `data-recedes`. */
type Ways = ReadonlyMap<Element, { readonly way: string }>;

const colours = new Map<string, Colour>();

/** Converts a computed paint to sRGB and alpha. `none` and patterns count as transparent. */
function parsePaint(paint: string): Colour {
  if (!colours.has(paint)) {
    const canvas = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true })!;
    canvas.fillStyle = 'transparent';
    canvas.fillStyle = paint;
    canvas.fillRect(0, 0, 1, 1);
    colours.set(
      paint,
      Array.from(canvas.getImageData(0, 0, 1, 1).data, (byte) => byte / 255),
    );
  }
  return colours.get(paint)!;
}

const hasText = ({ childNodes }: Element): boolean =>
  [...childNodes].some((node) => node instanceof Text && node.data.trim());

function covers({ element, box }: Fill, x: number, y: number): boolean {
  const [across, down] = [(x - box.x) / box.width, (y - box.y) / box.height];
  if (!(across > 0 && across < 1 && down > 0 && down < 1)) return false;
  if (!(element instanceof SVGPathElement)) return true;
  // A grid of lines has a fill too, but no area.
  const own = element.getBBox();
  const point = element.ownerSVGElement!.createSVGPoint();
  return element.isPointInFill(
    Object.assign(point, { x: own.x + across * own.width, y: own.y + down * own.height }),
  );
}

/** Lists each text of a host as the last of the fills that lie at its centre, from the back. */
function listStacks(host: Element, ways: Ways): readonly (readonly Fill[])[] {
  const areas: Fill[] = [];
  const stacks: Fill[][] = [];
  const visit = (element: Element, outerOpacity: number, outerOwner?: Element): void => {
    const style = getComputedStyle(element);
    if (style.display === 'none') return;
    const opacity = outerOpacity * Number(style.opacity);
    const owner = ways.has(element) ? element : outerOwner;
    const isFaded = ways.get(owner!)?.way === 'opacity';
    const isHtml = element instanceof HTMLElement;
    const createFill = (paint: string): Fill[] => {
      const rgba = parsePaint(paint);
      const alpha = rgba[3]! * opacity * (isHtml ? 1 : Number(style.fillOpacity));
      if (!alpha || !isDrawn(element)) return [];
      const box = element.getBoundingClientRect();
      return [
        {
          colour: rgba.slice(0, 3),
          alpha,
          isFaded,
          isMixed: !!owner && !isFaded,
          element,
          box,
          owner,
        },
      ];
    };
    if (isHtml) areas.push(...createFill(style.backgroundColor));
    else if (element.matches('rect, circle, ellipse, path, polygon'))
      areas.push(...createFill(style.fill));
    for (const text of hasText(element) ? createFill(isHtml ? style.color : style.fill) : []) {
      const [x, y] = [text.box.x + text.box.width / 2, text.box.y + text.box.height / 2];
      const behind = areas.filter((area) => covers(area, x, y));
      const halo = isHtml ? [] : createFill(style.stroke);
      stacks.push([...behind, ...halo, text]);
    }
    for (const child of element.children) visit(child, opacity, owner);
  };
  visit(host, 1);
  return stacks;
}

/**
 * Returns the strength that receding elements need to keep a text legible, in per cent. A text and
 * the shapes behind it recede together. All elements must have their own colours at the time.
 */
export function measureStrengths(
  hosts: readonly Element[],
  ways: Ways,
): ReadonlyMap<Element, number> {
  const strengths = new Map<Element, number>();
  // `marks.css` gives the layer of marks the colour of the ground.
  const layer = hosts.map((host) => host.querySelector('.marks')).find(Boolean);
  if (!layer || ways.size === 0) return strengths;
  const ground = parsePaint(getComputedStyle(layer).color).slice(0, 3);
  const stacks = hosts.flatMap((host) => listStacks(host, ways));
  // The second pass strengthens a text whose shape has been strengthened for another.
  for (const stack of [...stacks, ...stacks]) {
    const owners = stack.flatMap(({ owner }) => owner ?? []);
    const strength = Math.max(
      findStrength(stack, ground),
      ...owners.map((owner) => strengths.get(owner) ?? 0),
    );
    for (const owner of owners) strengths.set(owner, strength);
  }
  return strengths;
}
