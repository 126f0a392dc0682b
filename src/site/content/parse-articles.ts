import { subjects, topicListings } from '#catalog/listings.ts';
import type { TopicListing } from '#core/topic.ts';
import { type Fields, parseFields } from './fields.ts';
import type { FigureNames } from './figure-names.ts';
import { type Outline, parseOutline } from './outline.ts';
import { checkName, SourceError } from './source-error.ts';

/** An MDX file of `content/`, with its data file. */
export interface Article extends Fields {
  /** Name of the file without its extension, which is also the last segment of the URL. */
  readonly slug: string;
  /** ID in the table of pages, and in a reader's stored progress. */
  readonly pageId: string;
  /** Topic whose listing names this article as its main one. */
  readonly mainOf: TopicListing | undefined;
  /** MDX source without the front matter. */
  readonly body: string;
  readonly outline: Outline;
  /** Figure that stands for the article on other sites; `undefined` if none shows a scenario's own run. */
  readonly poster: FigureNames | undefined;
  /** Path of the preview picture below `/cards/`, without extension. */
  readonly card: string;
}

/** Texts of the files in `content/`, by their names. */
export type ContentFiles = Readonly<Record<string, string>>;

const FRONT_MATTER = /^(\s*--- *\n.*?)(?<=\n)--- *(?:\n|$)/s;
/** Stored progress limits the length of a page's ID. */
const SLUG = /^(?!index$)[a-z\d][a-z\d-]{0,49}$/;

/** Bytes that are no UTF-8 have become replacement characters when the file was read. */
function checkEncoding(name: string, text: string): void {
  const line = text.split('\n').findIndex((each) => each.includes('\uFFFD')) + 1;
  if (line > 0)
    throw new SourceError(
      `content/${name}:${line}`,
      'This line has a character that is not in UTF-8. Save the file with the encoding UTF-8.',
    );
}

function checkFileName(name: string, files: ContentFiles): void {
  const slug = name.replace(/\.\w+$/, '');
  const place = `content/${name}:1`;
  if (!SLUG.test(slug) || !/\.(mdx|yaml)$/.test(name))
    throw new SourceError(
      place,
      'Rename this file to a name such as content/my-notes.mdx, or content/my-notes.yaml for its data. The name becomes the URL, so it has up to 50 lower-case letters, digits and hyphens, and is not “index”.',
    );
  if (!(`${slug}.mdx` in files))
    throw new SourceError(place, `This data file has no article content/${slug}.mdx.`);
}

function parseArticle(slug: string, files: ContentFiles): Article {
  const file = `content/${slug}.mdx`;
  const source = files[`${slug}.mdx`]!.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n');
  const [head, frontMatter] = FRONT_MATTER.exec(source) ?? [];
  if (!head)
    throw new SourceError(
      `${file}:1`,
      'An article starts with four lines: “---”, “title: …”, “description: …” and “---”.',
    );
  const { data, locate } = parseFields({
    [file]: frontMatter!,
    [`content/${slug}.yaml`]: files[`${slug}.yaml`] ?? '',
  });
  for (const [key, valid] of [
    ['topic', topicListings],
    ['subject', subjects],
  ] as const) {
    const ids = valid.map(({ id }) => id);
    if (data[key]) checkName(locate(key), key, data[key], ids);
  }
  const mainOf = topicListings.find(({ article }) => article === slug);
  const body = source.slice(head.length);
  const outline = parseOutline(body);
  const first = outline.figures.find(({ hasRun }) => !hasRun);
  const topic = mainOf?.id ?? data.topic ?? first?.topic;
  const poster = data.poster
    ? { ...data.poster, topic, place: locate('poster') }
    : first && { ...first, place: `${file}:${head.split('\n').length - 1 + first.line}` };
  return {
    slug,
    // The prefixes allow an article to have the name of a topic or a piece.
    pageId: mainOf?.id ?? `article-${slug}`,
    card: mainOf ? slug : `article/${slug}`,
    mainOf,
    data: { ...data, topic },
    locate,
    body,
    outline,
    poster,
  };
}

/** Parses all articles, in the order of their names. Throws a `SourceError` at the first mistake. */
export function parseArticles(files: ContentFiles): readonly Article[] {
  const names = Object.keys(files).sort();
  for (const name of names) {
    checkFileName(name, files);
    checkEncoding(name, files[name]!);
  }
  return names
    .filter((name) => name.endsWith('.mdx'))
    .map((name) => parseArticle(name.replace(/\.mdx$/, ''), files));
}
