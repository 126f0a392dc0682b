import { slug } from 'github-slugger';
import { pieces } from '#catalog/pieces.ts';
import { allArticles } from '../content/articles.ts';
import { maskExamples } from '../content/outline.ts';
import { getPieceText } from './piece-texts.ts';

/** Definition that an article or piece gives with `Term.astro`, with the page's short title. */
interface TermDefinition {
  readonly term: string;
  readonly definition: string;
  readonly href: string;
  readonly article: string;
}

/** Term with its definition on each page that has one. */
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

/** Lists the path, title and MDX source of every article and piece. */
function listSources() {
  return [
    ...allArticles.map(({ slug: id, data, body }) => ({
      path: `/articles/${id}/`,
      title: data.title,
      body,
    })),
    ...pieces.map((piece) => ({
      path: `/pieces/${piece.id}/`,
      title: piece.name,
      body: getPieceText(piece),
    })),
  ];
}

export function buildGlossary(): readonly GlossaryEntry[] {
  const definitions = listSources()
    .flatMap(({ path, title, body }) =>
      [...maskExamples(body).matchAll(TERM)].map(([, definition, term]) => ({
        term: toHeadword(term!, body),
        definition: definition!,
        href: `${path}#term-${slug(term!)}`,
        article: title.split(':')[0]!,
      })),
    )
    .toSorted((a, b) => a.term.localeCompare(b.term, 'en', { sensitivity: 'base' }));
  const groups = Map.groupBy(definitions, ({ term }) => term.toLowerCase());
  return [...groups.values()].map((group) => ({ term: group[0]!.term, definitions: group }));
}
