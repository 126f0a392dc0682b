/*
 * English formatting, equal to that of `Intl`. The first use of `Intl` costs a page some 25 ms, in
 * the task that draws a figure.
 */

/** Rounds a number and separates its thousands: 1,234,567. */
export function formatInteger(count: number): string {
  return String(Math.round(count)).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** Joins items as “a”, “a and b” or “a, b, and c”. */
export function formatList(items: readonly string[]): string {
  if (items.length < 3) return items.join(' and ');
  return `${items.slice(0, -1).join(', ')}, and ${items.at(-1)}`;
}

/** Joins a count and its noun: “1 file”, “1,200 files”. */
export function formatCount(count: number, one: string, many: string = `${one}s`): string {
  return `${formatInteger(count)} ${count === 1 ? one : many}`;
}

/** Puts the first letter into upper case, and leaves the others as they are. */
export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
