import type { Layout } from './fitted.ts';

/** Returns the drawing of `TwoLayouts` that CSS hides, given the group of the narrow one. */
export const findHiddenLayout = (narrow: Element): Layout =>
  getComputedStyle(narrow).display === 'none' ? 'narrow' : 'wide';

let unhydrated: Layout | null = null;

/** Returns the drawing that the current hydration leaves out; `null` at any other time. */
export const getUnhydratedLayout = (): Layout | null => unhydrated;

/**
 * Calls `hydrate` so that it leaves out the hidden drawing in `target`. A component cannot find that
 * drawing itself, because it gets its elements only after their content is hydrated.
 */
export function withoutHiddenLayout<Result>(target: Element, hydrate: () => Result): Result {
  const narrow = target.querySelector('.stage g.is-wide-only + g.narrow');
  unhydrated = narrow && findHiddenLayout(narrow);
  try {
    return hydrate();
  } finally {
    unhydrated = null;
  }
}
