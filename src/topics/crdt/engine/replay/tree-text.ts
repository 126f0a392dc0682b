import type { Doc, Id, ListElement, Side } from '../algorithm.ts';
import { buildTree, getChildren } from '../plain/tree.ts';

/** Characters that have to be quoted in the tree notation. */
const PUNCTUATION = /[\s()[\]~*"\\]/;

/**
 * A document's tree in one line: each letter with its left and right children
 * behind it, `x(L[a b]R[c])`, and `*` for the root. A tombstone is `~x`; a
 * space, and whatever else would be misread, is quoted as in JSON. Where the
 * algorithm is a list, it is the tree of left origins.
 */
export function formatTree(doc: Doc): string {
  const tree = buildTree(doc);
  const parts: string[] = [];
  // Explicit stack instead of recursion: a text typed forwards is a long chain.
  const stack: (ListElement | string)[] = [];
  const open = (id: Id | null) => {
    const sides = (['left', 'right'] as const)
      .map((side) => [side, getChildren(tree, id, side)] as const)
      .filter(([, children]) => children.length > 0);
    if (sides.length > 0) stack.push(')', ...sides.toReversed().flatMap(listReversedTokens), '(');
  };
  parts.push('*');
  open(null);
  for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
    if (typeof next === 'string') parts.push(next);
    else {
      parts.push(formatElement(next));
      open(next.id);
    }
  }
  return parts.join('');
}

/** Returns the tokens of `L[a b]` in reverse, for the stack. */
function listReversedTokens([side, children]: readonly [Side, readonly ListElement[]]): (
  | ListElement
  | string
)[] {
  const spaced = children.flatMap((child, i) => (i === 0 ? [child] : [' ', child]));
  return [']', ...spaced.toReversed(), side === 'left' ? 'L[' : 'R['];
}

function formatElement({ value, deleted }: ListElement): string {
  const name = PUNCTUATION.test(value) ? JSON.stringify(value) : value;
  return deleted ? `~${name}` : name;
}
