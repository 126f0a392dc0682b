import { buildGlossary } from '#site/article/glossary.ts';
import type { Catalog } from '#site/search/catalog.ts';
import { getListings } from '#site/search/listings.ts';
import { toolPages } from '#site/search/tool-pages.ts';
import { UNCOVERED_TERMS } from '#site/search/uncovered-terms.ts';

export function GET(): Response {
  const glossary = buildGlossary();
  return Response.json({
    pages: [...getListings(), ...toolPages],
    definitions: glossary.flatMap(({ definitions }) => definitions),
    uncovered: UNCOVERED_TERMS,
  } satisfies Catalog);
}
