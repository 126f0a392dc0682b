/** Tests whether rectangles include the zoom. In WebKit's older zoom they are divided by it. */
export const hasStandardZoom = (element: Element): boolean => 'currentCSSZoom' in element;

/** Returns a pointer's position in the coordinates of an element's `getBoundingClientRect`. */
export function locatePointer(
  event: MouseEvent,
  element = event.currentTarget as Element,
): readonly [x: number, y: number] {
  const zoom = Number(element.closest<HTMLElement>('.figure')?.style.zoom);
  if (!zoom || hasStandardZoom(element)) return [event.clientX, event.clientY];
  return [event.pageX / zoom - scrollX, event.pageY / zoom - scrollY];
}
