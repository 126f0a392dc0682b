import {
  type Candidate,
  findCandidates,
  type RankedCandidate,
  sumProducts,
  weighMatches,
} from './candidates.ts';
import {
  type Catalog,
  type CatalogPage,
  type Definition,
  findDefinitions,
  findNearestPhrase,
  isDefinitionOf,
  listPhrases,
  matchPage,
  matchPhrases,
} from './catalog.ts';
import { findGap, type Gap, isAbout } from './coverage.ts';
import {
  createExcerpt,
  type Excerpt,
  type Pagefind,
  searchFigures,
  searchTexts,
  type TextTable,
} from './full-text.ts';
import { parseTerms, type Term } from './terms.ts';

export interface Hit {
  readonly title: string;
  readonly url: string;
  readonly excerpt: Excerpt;
}

export interface PageHit extends Pick<CatalogPage, 'kind' | 'url' | 'title' | 'description'> {
  /** Best sections of an article. */
  readonly places: readonly Hit[];
  /** Matching passage of a page that is not an article; empty if its text lacks the terms. */
  readonly excerpt: Excerpt;
}

export interface SearchResults {
  /** Phrase that was searched in place of a misspelt query; else `null`. */
  readonly correction: string | null;
  readonly gap: Gap | null;
  /** Whether the first page or definition is about the query, and does not just have its words. */
  readonly isCovered: boolean;
  /** Words of the query that the first page lacks. */
  readonly missingWords: readonly string[];
  readonly definitions: readonly Definition[];
  /** An exact title, articles, pieces and tools, then articles that those outscore clearly. */
  readonly pages: readonly PageHit[];
  readonly figures: readonly Hit[];
}

export interface SearchIndex {
  readonly catalog: Catalog;
  readonly pagefind: Pagefind;
  readonly texts: TextTable;
}

const MAX_TERMS = 12;
const MAX_PAGES = 5;
const MAX_PLACES = 2;
const MAX_FIGURES = 4;
/** Fractions of the best score below which a page or section is left out. */
const MIN_RELATIVE_SCORE = 0.5;
/** Fraction of the best piece's score from which an article precedes the pieces. */
const MIN_SCORE_BEFORE_PIECE = 0.9;
/** Anchors of the sections after an article's ending, and the factor on their scores. */
const APPENDICES = ['decisions', 'sources', 'further'];
const APPENDIX_WEIGHT = 0.3;

const NO_RESULTS: SearchResults = {
  correction: null,
  gap: null,
  isCovered: false,
  missingWords: [],
  definitions: [],
  pages: [],
  figures: [],
};

function findPlaces(
  { page, text }: Candidate,
  terms: readonly Term[],
  termWeights: readonly number[],
): Hit[] {
  const headings = text?.headings ?? page.sections.map((section) => ({ ...section, position: 0 }));
  const places = headings.map(({ id, title, position }, at) => {
    const end = headings[at + 1]?.position ?? text?.words.length ?? 0;
    const section = page.sections.find((each) => each.id === id) ?? { id, title, words: [] };
    const weights = matchPhrases(listPhrases(section), terms).map((weight, term) => {
      const inside = (text?.positions[term] ?? []).filter((each) => each >= position && each < end);
      return weight + weighMatches(inside.length, end - position);
    });
    const score =
      sumProducts(weights, termWeights) * (APPENDICES.includes(id) ? APPENDIX_WEIGHT : 1);
    return { id, title, start: position + title.split(' ').length, end, score };
  });
  const best = Math.max(...places.map(({ score }) => score));
  // A page that the catalog selected has better reasons than a reference in its appendix.
  const isInCatalog = matchPage(page, terms).some(Boolean);
  return places
    .filter(({ id }) => !isInCatalog || !APPENDICES.includes(id))
    .filter(({ score }) => score > MIN_RELATIVE_SCORE * best)
    .sort((a, b) => b.score - a.score)
    .slice(0, MAX_PLACES)
    .map(({ id, title, start, end }) => ({
      title,
      url: `${page.url}#${id}`,
      excerpt: text ? createExcerpt(text, termWeights, start, end) : [],
    }));
}

/** Cuts the best passage after the title out of a page that has no sections of its own. */
function quoteMatch({ page, text }: Candidate, termWeights: readonly number[]): Excerpt {
  if (page.kind === 'article' || !text) return [];
  const excerpt = createExcerpt(text, termWeights, text.title.split(' ').length);
  return excerpt.some(({ isMatch }) => isMatch) ? excerpt : [];
}

/** Selects the best candidates: an exact title, then articles. A page that lists the query stays. */
function selectPages(ranked: readonly RankedCandidate[]): Candidate[] {
  const [best] = ranked;
  if (!best) return [];
  const getGroup = ({ page, score, isTitle, isListed }: RankedCandidate): number => {
    if (isTitle) return -1;
    if (page.kind !== 'article') return 1;
    const isClose = !best.isListed && score >= MIN_SCORE_BEFORE_PIECE * best.score;
    return best.page.kind === 'article' || isListed || isClose ? 0 : 2;
  };
  return ranked
    .filter(({ score, isListed }) => isListed || score >= MIN_RELATIVE_SCORE * best.score)
    .slice(0, MAX_PAGES)
    .sort((a, b) => getGroup(a) - getGroup(b));
}

async function searchAsTyped(index: SearchIndex, query: string): Promise<SearchResults> {
  const { catalog, pagefind, texts } = index;
  const terms = parseTerms(query).slice(0, MAX_TERMS);
  if (terms.length === 0) return NO_RESULTS;
  const gap = findGap(catalog, query);
  if (gap?.isWholeQuery)
    return { ...NO_RESULTS, gap, pages: [{ ...gap.nearest, places: [], excerpt: [] }] };
  const [hits, figures] = await Promise.all([
    searchTexts(pagefind, texts, terms),
    searchFigures(pagefind, terms, MAX_FIGURES),
  ]);
  const { ranked, idf } = await findCandidates(catalog, hits, terms, query);
  const selected = selectPages(ranked);
  // A term that every page has still distinguishes the sections of one page.
  const placeWeights = idf.map((weight) => weight + 1);
  const getRank = ({ href }: Definition): number => {
    const rank = selected.findIndex(({ page }) => href.startsWith(page.url));
    return rank === -1 ? selected.length : rank;
  };
  const definitions = findDefinitions(catalog, terms).sort((a, b) => getRank(a) - getRank(b));
  const isCovered =
    definitions.some((definition) => isDefinitionOf(definition, terms)) ||
    (selected[0] !== undefined && isAbout(selected[0].page, terms));
  return {
    correction: null,
    gap: isCovered ? null : gap,
    isCovered,
    missingWords: terms.filter((_, at) => !selected[0]?.weights[at]).map(({ word }) => word),
    definitions,
    pages: selected.map((candidate) => ({
      ...candidate.page,
      places: candidate.page.kind === 'article' ? findPlaces(candidate, terms, placeWeights) : [],
      excerpt: quoteMatch(candidate, placeWeights),
    })),
    figures: figures.map((figure) => ({
      title: figure.title,
      url: figure.url,
      excerpt: createExcerpt(figure, idf, figure.title.split(' ').length),
    })),
  };
}

export const countResults = ({ definitions, pages, figures }: SearchResults): number =>
  definitions.length + pages.length + figures.length;

export const isEmpty = (results: SearchResults): boolean =>
  results.gap === null && countResults(results) === 0;

/** Searches for a word or a sentence, or for the nearest known phrase if it seems misspelt. */
export async function search(index: SearchIndex, query: string): Promise<SearchResults> {
  const results = await searchAsTyped(index, query);
  const { gap, missingWords, definitions, figures } = results;
  if (gap || missingWords.length === 0 || definitions.length + figures.length > 0) return results;
  const correction = findNearestPhrase(index.catalog, query);
  return correction === null
    ? results
    : { ...(await searchAsTyped(index, correction)), correction };
}
