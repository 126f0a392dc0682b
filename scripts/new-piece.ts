/**
 * Starts a small piece: its folder with a working engine, picture, page and test, and a line in the
 * list of pieces. Everything else follows from that list.
 *
 *     npm run new-piece <id> ["Title"]
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  addRegistryEntry,
  checkId,
  checkTitle,
  renderTemplate,
  runScaffold,
  type ScaffoldResult,
  toCamelCase,
  toStringLiteral,
  toTitle,
  writeAll,
} from './scaffold.ts';

const REGISTRY = join('src', 'catalog', 'pieces.ts');
const LIST = /^(export const pieces: readonly Piece\[\] = \[)([^\]]*)\];$/m;

/** Creates the piece under `root`. Throws `InvalidRequest` before writing anything. */
export function newPiece(root: string, id: string, title: string = toTitle(id)): ScaffoldResult {
  const folder = join('src', 'pieces', 'consensus', id);
  checkId(root, 'piece', id, [folder]);
  checkTitle(title);
  const source = readFileSync(join(root, REGISTRY), 'utf8');
  const registered = addRegistryEntry(
    source,
    LIST,
    toCamelCase(id),
    `../pieces/consensus/${id}/piece.ts`,
  );
  const files = renderTemplate('piece', folder, {
    id,
    name: toCamelCase(id),
    date: new Date().toISOString().slice(0, 10),
    TITLE: toStringLiteral(title),
  });
  writeAll(root, new Map([...files, [REGISTRY, registered]]));
  return { id, title, createdFiles: [...files.keys()].sort(), changedFiles: [REGISTRY] };
}

if (import.meta.main) {
  runScaffold('npm run new-piece <id> ["Title"]', newPiece);
}
