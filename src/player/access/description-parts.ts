import type { Description, Entry, Mark } from '#drawing/description.svelte.ts';

/** Description of a picture, sorted into the three forms in which it is rendered. */
export interface DescriptionParts {
  readonly facts: readonly (readonly [title: string, value: Entry])[];
  readonly lists: readonly (readonly [title: string, items: readonly Entry[]])[];
  readonly tables: readonly (readonly [title: string, rows: readonly (readonly Entry[])[]])[];
}

/** Keys under which a legend explains the tones of the drawing components. */
const LEGEND_KEYS: Readonly<Record<string, string>> = {
  data: 'calm',
  done: 'fresh',
  lost: 'danger',
  plain: 'card',
  a: 'blue',
  b: 'pink',
  dead: 'edge',
  empty: 'dashed',
};

/** Creates the function that puts colours into words, given the legend's meanings by token. */
export const createMark =
  (meanings: ReadonlyMap<string, string>): Mark =>
  (entry, colour) => {
    const text = `${entry ?? ''}`;
    const meaning = meanings.get(LEGEND_KEYS[colour] ?? colour);
    if (text === '') return meaning ?? 'empty';
    return meaning && !text.includes(meaning) ? `${text} (${meaning})` : text;
  };

const isTable = (content: readonly unknown[]): content is readonly (readonly Entry[])[] =>
  Array.isArray(content[0]);

/** Merges descriptions. A list without items and a table without rows have the value “none”. */
export function sortIntoParts(descriptions: readonly Description[]): DescriptionParts {
  const facts: [string, Entry][] = [];
  const lists: [string, readonly Entry[]][] = [];
  const tables: [string, readonly (readonly Entry[])[]][] = [];
  const titles = new Set<string>();
  for (const [title, content] of descriptions.flatMap((each) => Object.entries(each))) {
    if ((!content && content !== 0) || titles.has(title)) continue;
    titles.add(title);
    if (typeof content !== 'object') facts.push([title, content]);
    else if (content.length <= Number(isTable(content))) facts.push([title, 'none']);
    else if (isTable(content)) tables.push([title, content]);
    else lists.push([title, content]);
  }
  return { facts, lists, tables };
}

const MAX_NAMED_TITLES = 3;

/** Names a picture by its main contents; by `fallback` if it describes none. */
export function namePicture({ facts, lists, tables }: DescriptionParts, fallback: string): string {
  const titles = [...tables, ...lists, ...facts].map(([title]) => title);
  const named = titles.slice(0, MAX_NAMED_TITLES).join('; ') || fallback;
  return `Diagram: ${named}${titles.length > MAX_NAMED_TITLES ? '; and more' : ''}`;
}
