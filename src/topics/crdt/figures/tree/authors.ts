import type { SessionState } from '../../engine/session/types.ts';

/** Author as displayed. The index determines colour and outline: see `drawing/Letter`. */
export interface Author {
  /** Author index from 0, independent of the order of replica IDs. */
  readonly index: number;
  readonly name: string;
  /** One letter, for rows of ids. */
  readonly badge: string;
}

const NAMES = ['Ada', 'Ben', 'Cleo', 'Dan', 'Eve'];

/** Creates an author, with a default name for the index. Throws beyond the fifth. */
export function createAuthor(index: number, name = NAMES[index]): Author {
  if (!NAMES[index] || name === undefined)
    throw new RangeError(`There is no author ${index}; there are ${NAMES.length}, from 0.`);
  return { index, name, badge: 'ABCDE'[index]! };
}

export const listAuthorsByReplica = ({ order, config }: SessionState): readonly Author[] =>
  order.map((author) => createAuthor(author, config.authors[author]));
