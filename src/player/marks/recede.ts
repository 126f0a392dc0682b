/**
 * Lets parts recede. A translucent card would show the line behind it, so the paints of SVG shapes
 * are mixed with the ground instead. `marks.css` does that with the values that are noted here.
 */

import { LEAST_STRENGTH } from './contrast.ts';
import { measureStrengths } from './strengths.ts';

const SHAPES = 'rect, circle, ellipse, line, path, polygon, polyline, text, tspan, use';
const PROPERTIES = ['--own-fill', '--own-stroke', '--own-opacity', '--strength'] as const;
/** A thicker line is an object, such as a pipe. */
const MAX_LINE_PX = 6;
/** Longer than the transition in `marks.css`. */
const RETURN_MS = 300;

type Painted = HTMLElement | SVGElement;

const listReceded = (root: Element): readonly Painted[] => [
  ...root.querySelectorAll<Painted>('[data-recedes]'),
];

function listPainted(part: Element): readonly Painted[] {
  if (part instanceof HTMLElement) return [part];
  return [part, ...part.querySelectorAll('*')].filter((each) => each.matches(SHAPES)) as Painted[];
}

/** Returns how an element recedes, and its own values among `PROPERTIES`. */
function readPaint(element: Painted): { way: string; values: readonly string[] } {
  const { fill, stroke, strokeWidth, opacity, markerEnd } = getComputedStyle(element);
  // A pale but opaque line would hide a marked one that takes the same way.
  const isThinLine =
    (fill === 'none' || element.matches('line')) && Number.parseFloat(strokeWidth) <= MAX_LINE_PX;
  // Patterns and arrowheads have colours of their own.
  const hasOwnColours = `${fill}${stroke}${markerEnd}`.includes('url(');
  if (element instanceof HTMLElement || isThinLine || hasOwnColours)
    return { way: 'opacity', values: ['', '', opacity] };
  const way = [fill !== 'none' && 'fill', stroke !== 'none' && 'stroke'].filter(Boolean).join(' ');
  return { way, values: [fill, stroke, ''] };
}

function forget(element: Painted): void {
  delete element.dataset.recedes;
  for (const name of PROPERTIES) element.style.removeProperty(name);
}

/** Makes these parts of `hosts` the only ones of a figure that recede. None may contain another. */
export function recede(
  root: Element,
  hosts: readonly Element[],
  parts: readonly Element[],
  isGradual: boolean,
): void {
  const earlier = listReceded(root);
  // Without a word, the attribute gives an element its own colours at once.
  for (const element of earlier) element.dataset.recedes = '';
  const paints = new Map(parts.flatMap(listPainted).map((each) => [each, readPaint(each)]));
  const strengths = measureStrengths(hosts, paints);
  for (const element of earlier) forget(element);
  for (const [element, { way, values }] of paints) {
    const all = [...values, `${strengths.get(element) ?? LEAST_STRENGTH}%`];
    for (const [i, name] of PROPERTIES.entries()) element.style.setProperty(name, all[i]!);
    element.dataset.recedes = isGradual ? `${way} gradually` : way;
  }
}

/** Brings all parts of a figure back. */
export function restore(root: Element, isGradual: boolean): void {
  if (!isGradual) {
    recede(root, [], [], false);
    return;
  }
  const elements = listReceded(root);
  for (const element of elements) element.dataset.recedes = 'gradually';
  setTimeout(() => {
    for (const element of elements) if (element.dataset.recedes === 'gradually') forget(element);
  }, RETURN_MS);
}
