import { slug } from 'github-slugger';
import { pieces } from '#catalog/pieces.ts';
import { allArticles } from '../content/articles.ts';
import type { CatalogPage } from './catalog.ts';

/** Article or piece, as the search and the feed list it. */
export interface Listing extends CatalogPage {
  readonly published: Date | undefined;
}

const splitPhrases = (list: string): string[] =>
  list
    .split(',')
    .map((phrase) => phrase.trim())
    .filter(Boolean);

export function getListings(): readonly Listing[] {
  const articles = allArticles.toSorted((a, b) => a.data.order - b.data.order);
  return [
    ...articles.map(
      ({ slug: id, data, mainOf }): Listing => ({
        kind: 'article',
        url: `/articles/${id}/`,
        title: data.searchTitle ?? data.title,
        name: mainOf?.title,
        description: data.description,
        published: data.published,
        words: splitPhrases(data.words),
        sections: Object.entries(data.terms).map(([title, terms]) => ({
          id: slug(title),
          title,
          words: splitPhrases(terms),
        })),
      }),
    ),
    ...pieces.map(
      (piece): Listing => ({
        kind: 'piece',
        url: `/pieces/${piece.id}/`,
        title: piece.title,
        name: piece.name,
        description: piece.description,
        published: new Date(piece.published),
        words: splitPhrases(piece.words),
        sections: [],
      }),
    ),
  ];
}
