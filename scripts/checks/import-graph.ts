import { posix } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };

/** Paths of the files that import a file, by that file's path. Paths are relative to the root. */
export type Importers = ReadonlyMap<string, readonly string[]>;

/** Files that can import others. */
export const SOURCE_FILE = /\.(ts|[cm]?js|svelte|astro|mdx|css)$/;

/**
 * Quoted path of a project file, such as `'./engine.ts'` or `'#core/link.ts?raw'`. The pattern also
 * finds the imports of Astro, MDX and CSS files and the URLs of workers, which dependency-cruiser
 * does not. A match that is not an import can only select more tests.
 */
const SPECIFIER = /['"]((?:\.\.?\/|#\w+\/)[^'"\s*]+\.\w+)(?:\?\w+)?['"]/g;

const SUBPATHS: Readonly<Record<string, string>> = manifest.imports;

function resolveSpecifier(specifier: string, importer: string): string {
  const [prefix, ...rest] = specifier.split('/');
  const folder = SUBPATHS[`${prefix}/*`];
  return folder
    ? posix.normalize(folder.replace('*', rest.join('/')))
    : posix.join(posix.dirname(importer), specifier);
}

/** Builds the reverse import graph from the texts of source files, by path. */
export function findImporters(sources: ReadonlyMap<string, string>): Importers {
  const importers = new Map<string, string[]>();
  for (const [path, text] of sources) {
    for (const [, specifier] of text.matchAll(SPECIFIER))
      appendImporter(importers, resolveSpecifier(specifier!, path), path);
  }
  return importers;
}

function appendImporter(importers: Map<string, string[]>, imported: string, path: string): void {
  const known = importers.get(imported);
  if (known) known.push(path);
  else importers.set(imported, [path]);
}

/** Lists a file and all that import it, directly or not, leaving out the files that `skip` matches. */
export function listDependents(
  path: string,
  importers: Importers,
  skip: RegExp,
): readonly string[] {
  const reached = new Set([path]);
  for (const file of reached)
    for (const importer of importers.get(file) ?? [])
      if (!skip.test(importer)) reached.add(importer);
  return [...reached];
}
