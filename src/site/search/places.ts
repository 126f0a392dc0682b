import { type Candidate, sumProducts, weighMatches } from './candidates.ts';
import { listPhrases, matchPage, matchPhrases } from './catalog.ts';
import { createExcerpt, type Excerpt, type Heading } from './full-text.ts';
import type { Term } from './terms.ts';

export interface Hit {
  readonly title: string;
  readonly url: string;
  readonly excerpt: Excerpt;
}

/** Text from a heading to `end`, with its score for a query. */
interface Section extends Heading {
  readonly end: number;
  readonly score: number;
  /** Number of the query's terms that it has. */
  readonly termCount: number;
  readonly hasName: boolean;
}

const MAX_PLACES = 2;
/** Fraction of the best score below which a section is left out. */
const MIN_RELATIVE_SCORE = 0.5;
/** Anchors of the sections after an article's ending, and the factor on their scores. */
const APPENDICES = ['decisions', 'sources', 'further'];
const APPENDIX_WEIGHT = 0.3;

/** Scores the sections that start at `headings`, of which the last ends at `last`. Best first. */
function rankSections(
  { page, text }: Candidate,
  terms: readonly Term[],
  termWeights: readonly number[],
  headings: readonly Heading[],
  last: number,
): Section[] {
  const sections = headings.map((heading, at): Section => {
    const { id, position } = heading;
    const end = headings[at + 1]?.position ?? last;
    const isInside = (each: number): boolean => each >= position && each < end;
    const listed = page.sections.find((each) => each.id === id) ?? { ...heading, words: [] };
    const weights = matchPhrases(listPhrases(listed), terms).map((weight, term) => {
      const count = (text?.positions[term] ?? []).filter(isInside).length;
      return weight + weighMatches(count, end - position);
    });
    const score =
      sumProducts(weights, termWeights) * (APPENDICES.includes(id) ? APPENDIX_WEIGHT : 1);
    const hasName = text?.namePositions.some(isInside) ?? false;
    return { ...heading, end, score, termCount: weights.filter(Boolean).length, hasName };
  });
  return sections
    .filter(({ hasName }) => hasName || !text?.namePositions.length)
    .sort((a, b) => b.score - a.score);
}

/** Finds the best sections of a page, each at its best subsection. They all have the query's name. */
export function findPlaces(
  candidate: Candidate,
  terms: readonly Term[],
  termWeights: readonly number[],
): Hit[] {
  const { page, text } = candidate;
  // A section's search phrases do not say which of its parts they are about.
  const unlisted = { ...candidate, page: { ...page, sections: [] } };
  const headings =
    text?.headings ?? page.sections.map((each) => ({ ...each, position: 0, isSubheading: false }));
  const sections = rankSections(
    candidate,
    terms,
    termWeights,
    headings.filter(({ isSubheading }) => !isSubheading),
    text?.words.length ?? 0,
  );
  // A page that the catalog selected has better reasons than a reference in its appendix.
  const isInCatalog = matchPage(page, terms).some(Boolean);
  return sections
    .filter(({ id, hasName }) => hasName || !isInCatalog || !APPENDICES.includes(id))
    .filter(({ score }) => score > MIN_RELATIVE_SCORE * sections[0]!.score)
    .slice(0, MAX_PLACES)
    .map((section) => {
      const parts = headings.filter(
        ({ position }) => position >= section.position && position < section.end,
      );
      const ranked = rankSections(unlisted, terms, termWeights, parts, section.end);
      const [best = section] = ranked.sort((a, b) => b.termCount - a.termCount);
      const { id, title, position, end } = best;
      const start = position + title.split(' ').length;
      const excerpt = text ? createExcerpt(text, termWeights, start, end) : [];
      return { title, url: `${page.url}#${id}`, excerpt };
    });
}
