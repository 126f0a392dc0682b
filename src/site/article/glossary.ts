import { readFileSync } from 'node:fs';
import { slug } from 'github-slugger';
import { pieceListings } from '#catalog/listings.ts';
import { allArticles } from '../content/articles.ts';
import { maskExamples } from '../content/outline.ts';
import type { Definition } from '../search/catalog.ts';

/** Term with its definition on each page that has one. */
export interface GlossaryEntry {
  readonly term: string;
  readonly definitions: readonly Definition[];
}

const TERM = /<Term((?:\s+\w+="[^"]*")+)\s*>([^<]+)<\/Term>/g;

const readAttribute = (attributes: string, name: string): string | undefined =>
  new RegExp(`\\s${name}="([^"]*)"`).exec(attributes)?.[1];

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
    ...pieceListings.map((piece) => ({
      path: `/pieces/${piece.id}/`,
      title: piece.name,
      body: readFileSync(`src/pieces/${piece.subject}/${piece.id}/page.mdx`, 'utf8'),
    })),
  ];
}

export function buildGlossary(): readonly GlossaryEntry[] {
  const definitions = listSources()
    .flatMap(({ path, title, body }) =>
      [...maskExamples(body).matchAll(TERM)].map(([, attributes, text]) => ({
        term: readAttribute(attributes!, 'headword') ?? toHeadword(text!, body),
        variant: readAttribute(attributes!, 'headword') && text,
        definition: readAttribute(attributes!, 'definition') ?? '',
        href: `${path}#term-${slug(text!)}`,
        article: title.split(':')[0]!,
      })),
    )
    .toSorted((a, b) => a.term.localeCompare(b.term, 'en', { sensitivity: 'base' }));
  const groups = Map.groupBy(definitions, ({ term }) => term.toLowerCase());
  return [...groups.values()].map((group) => ({ term: group[0]!.term, definitions: group }));
}

/** Lists the names of an entry: its headword, its forms in the texts, and those after “Also called”. */
export const listNames = ({ term, definitions }: GlossaryEntry): readonly string[] => [
  term,
  ...definitions.flatMap(({ variant }) => variant ?? []),
  ...definitions.flatMap(({ definition }) => definition.match(/(?<=also called )[^.]+/gi) ?? []),
];
