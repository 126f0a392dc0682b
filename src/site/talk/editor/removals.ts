import * as v from 'valibot';
import { type Edit, ItemSchema, listItems, SectionSchema } from '#player/talk/my-talk.ts';
import { insertItems, insertSection } from '#player/talk/talk-edits.ts';

/** The slides and sections that Undo can restore. They are kept until the tab is closed. */

const STORAGE_KEY = 'my-talk-removals';

const RemovalSchema = v.union([
  v.object({ name: v.string(), item: ItemSchema, place: v.optional(v.string()) }),
  v.object({ name: v.string(), section: SectionSchema, index: v.number() }),
]);
export type Removal = Readonly<v.InferOutput<typeof RemovalSchema>>;

export const getRemovedId = (removal: Removal): string =>
  'item' in removal ? removal.item.id : removal.section.id;

/**
 * Restores only what was removed, so that later edits and those of other tabs stay. A duplicate of
 * this tab has the same removals, and may have restored a part already.
 */
export const restore =
  (removal: Removal): Edit =>
  (talk) => {
    const ids = new Set([...talk.sections, ...listItems(talk)].map(({ id }) => id));
    if (ids.has(getRemovedId(removal))) return talk;
    if ('item' in removal) return insertItems([removal.item], removal.place)(talk);
    const items = removal.section.items.filter(({ id }) => !ids.has(id));
    return insertSection({ ...removal.section, items }, removal.index)(talk);
  };

/** Returns the stored removals, the latest last. */
export function loadRemovals(): readonly Removal[] {
  try {
    return v.parse(v.array(RemovalSchema), JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? '[]'));
  } catch {
    return [];
  }
}

export function storeRemovals(removals: readonly Removal[]): void {
  try {
    // If the new list does not fit, the old one must not stay.
    sessionStorage.removeItem(STORAGE_KEY);
    if (removals.length > 0) sessionStorage.setItem(STORAGE_KEY, JSON.stringify(removals));
  } catch {
    // Undo then lasts until the page is left.
  }
}
