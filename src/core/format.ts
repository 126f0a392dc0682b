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
