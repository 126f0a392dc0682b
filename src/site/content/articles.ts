import { globSync, readFileSync } from 'node:fs';
import { type Article, type ContentFiles, parseArticles } from './parse-articles.ts';

const FOLDER = '../../../content/';

/** Vite's imports make the development server run this module again when a file changes. */
function importFiles(): ContentFiles {
  const texts = import.meta.glob<string>('../../../content/**/*.{md,mdx,yml,yaml}', {
    eager: true,
    query: '?raw',
    import: 'default',
  });
  return Object.fromEntries(
    Object.entries(texts).map(([path, text]) => [path.slice(FOLDER.length), text]),
  );
}

function readFiles(): ContentFiles {
  const cwd = `${import.meta.dirname}/${FOLDER}`;
  const names = globSync('**/*.{md,mdx,yml,yaml}', { cwd });
  return Object.fromEntries(names.map((name) => [name, readFileSync(cwd + name, 'utf8')]));
}

/** All articles in the order of their file names, for the build and for plain Node. */
export const allArticles: readonly Article[] = parseArticles(
  import.meta.env ? importFiles() : readFiles(),
);
