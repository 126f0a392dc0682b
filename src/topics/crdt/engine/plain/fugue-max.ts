import { type ElementList, type Id, isSameId } from '../algorithm.ts';
import {
  createTreeAlgorithm,
  lowerIdFirst,
  placeOnFreeSide,
  type SiblingComparator,
} from './tree.ts';

/** Returns the index of a right origin; the list's length for `null`, the end. */
function getOriginIndex(list: ElementList, rightOrigin: Id | null): number {
  return rightOrigin === null ? list.length : list.indexOf(rightOrigin);
}

/** The order of siblings in `fugueMax` below. */
export const laterRightOriginFirst: SiblingComparator = (list, insert, sibling) => {
  if (insert.side === 'left' || isSameId(insert.rightOrigin, sibling.rightOrigin)) {
    return lowerIdFirst(list, insert, sibling);
  }
  const later =
    getOriginIndex(list, insert.rightOrigin) > getOriginIndex(list, sibling.rightOrigin);
  return { rule: 'right-origin', outcome: later ? 'before' : 'after' };
};

/**
 * FugueMax ("The Art of the Fugue", section 5; fugue-max-simple). Like Fugue,
 * but right siblings stand in the reverse order of their right origins, so that
 * the one that was typed nearest to its right origin stays next to it. Ids
 * decide only between equal right origins, and among left siblings.
 */
export const fugueMax = createTreeAlgorithm(
  { id: 'fugue-max', title: 'FugueMax' },
  placeOnFreeSide,
  laterRightOriginFirst,
);
