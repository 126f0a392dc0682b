import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { importFile } from '#core/testing/import-file.ts';
import { formatJsonLines } from './json-lines.ts';

const GUIDES = ['docs/articles.md', 'src/pieces/README.md', 'CONTRIBUTING.md'];

/** Lists the documented attributes of each MDX tag, under a key such as `article Figure`. */
export async function record(checkout: string): Promise<string> {
  const code: typeof import('#scripts/narrative/components.ts') = await importFile(
    checkout,
    'scripts/narrative/components.ts',
  );
  const guides = GUIDES.map((path) => readFileSync(join(checkout, path), 'utf8')).join('\n');
  const isDocumented = (name: string): boolean =>
    new RegExp(`\`${name}\`|\\b${name}=`).test(guides);
  const texts = { article: code.ARTICLE_COMPONENTS, piece: code.PIECE_COMPONENTS };
  const tags = Object.entries(texts).flatMap(([text, components]) =>
    Object.entries(components).map(([tag, names]) => [
      `${text} ${tag}`,
      names.filter(isDocumented),
    ]),
  );
  return formatJsonLines(Object.fromEntries(tags));
}
