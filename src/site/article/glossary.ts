import type { CollectionEntry } from 'astro:content';
import { slug } from 'github-slugger';

/** Definition that an article gives with `Term.astro`, with the article's short title. */
interface TermDefinition {
  readonly term: string;
  readonly definition: string;
  readonly href: string;
  readonly article: string;
}

/** Term with its definition in each article that has one. */
export interface GlossaryEntry {
  readonly term: string;
  readonly definitions: readonly TermDefinition[];
}

const TERM = /<Term definition="([^"]+)">([^<]+)<\/Term>/g;

/** Removes a term's article and its capital, unless the body has that capital in mid-sentence. */
function toHeadword(term: string, body: string): string {
  const headword = term.replace(/^A /, '');
  const [word] = /^[A-Z][a-z]+(?=$| [a-z])/.exec(headword) ?? [];
  const isName = !word || new RegExp(`[a-z,] (<[^>]+>)?${word}\\b`).test(body);
  return isName ? headword : word.toLowerCase() + headword.slice(word.length);
}

export function buildGlossary(
  articles: readonly CollectionEntry<'articles'>[],
): readonly GlossaryEntry[] {
  const definitions = articles
    .flatMap(({ id, body = '', data }) =>
      [...body.matchAll(TERM)].map(([, definition, term]) => ({
        term: toHeadword(term!, body),
        definition: definition!,
        href: `/articles/${id}/#term-${slug(term!)}`,
        article: data.title.split(':')[0]!,
      })),
    )
    .toSorted((a, b) => a.term.localeCompare(b.term, 'en', { sensitivity: 'base' }));
  const groups = Map.groupBy(definitions, ({ term }) => term.toLowerCase());
  return [...groups.values()].map((group) => ({ term: group[0]!.term, definitions: group }));
}
