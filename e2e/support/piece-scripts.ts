import { readFileSync, statSync } from 'node:fs';
import { pieces } from '#catalog/pieces.ts';
import { getBuiltFile } from './built-site.ts';

/** Lists the pieces whose definition or script's name occurs in some scripts. */
export const findPiecesIn = (scripts: string): readonly string[] =>
  pieces
    .filter(
      ({ id, description }) => scripts.includes(description) || scripts.includes(`/${id}.figure.`),
    )
    .map(({ id }) => id);

/** Returns the bytes of the scripts that a piece's page prefetches for its figure. */
export function measurePieceScripts(id: string): number {
  const html = readFileSync(getBuiltFile(`/pieces/${id}/`), 'utf8');
  const links = [...html.matchAll(/<link rel="prefetch" href="([^"]+)"/g)];
  return links.reduce((bytes, [, path]) => bytes + statSync(getBuiltFile(path!)).size, 0);
}
