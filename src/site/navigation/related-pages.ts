import type { Page } from './pages.ts';

const MAX_RELATED = 4;
const MAX_ARTICLES = 2;

/**
 * Lists the pages beside a piece: its related article, the main articles of its subject, its
 * related pieces, then the subject's pieces from this one onwards. The next piece is left out,
 * since the page ends with it.
 */
export function listRelatedPages(page: Page, pages: readonly Page[]): readonly Page[] {
  const inSubject = pages.filter(({ subject }) => subject === page.subject);
  const articles = new Set([
    ...pages.filter(({ id }) => id === page.piece?.topic),
    ...inSubject.filter(({ article }) => article?.mainOf),
  ]);
  const related = pages.filter(
    ({ id, piece }) => page.piece?.related?.includes(id) || piece?.related?.includes(page.id),
  );
  const pieces = inSubject.filter(({ piece }) => piece);
  const at = pieces.indexOf(page);
  const others = [...pieces.slice(at + 1), ...pieces.slice(0, at)];
  return [
    ...[...articles].slice(0, MAX_ARTICLES),
    ...[...related, ...others].filter(({ id }) => id !== page.next),
  ].slice(0, MAX_RELATED);
}
