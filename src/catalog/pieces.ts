import type { Piece } from '#pieces/kit/piece.ts';
import type { Subject } from '#pieces/kit/subject-type.ts';
import { importDefaults, type Modules } from './discover.ts';

/** Piece with the ID of its subject, which is its parent folder. */
export interface ListedPiece extends Piece {
  readonly subject: string;
}

/** Subject with its pieces in reading order. */
export interface ListedSubject extends Subject {
  readonly id: string;
  readonly pieces: readonly ListedPiece[];
}

const subjectModules: Modules<Subject> = import.meta.env
  ? import.meta.glob('../pieces/*/subject.ts', { eager: true, import: 'default' })
  : await importDefaults('../pieces/*/subject.ts');
const pieceModules: Modules<Piece> = import.meta.env
  ? import.meta.glob('../pieces/*/*/piece.ts', { eager: true, import: 'default' })
  : await importDefaults('../pieces/*/*/piece.ts');

type Ordered = Pick<ListedSubject, 'id' | 'order'>;
const byOrder = (a: Ordered, b: Ordered): number =>
  a.order - b.order || a.id.localeCompare(b.id, 'en');

/** Adds the subject to a piece. Throws an `Error` if the piece is in the wrong folder. */
function listPiece(path: string, piece: Piece): ListedPiece {
  const [subject, folder] = path.split('/').slice(2) as [string, string];
  if (piece.id !== folder)
    throw new Error(`The piece in src/pieces/${subject}/${folder} has the ID “${piece.id}”.`);
  if (!(`../pieces/${subject}/subject.ts` in subjectModules))
    throw new Error(`The piece “${folder}” is in src/pieces/${subject}, which has no subject.ts.`);
  return { ...piece, subject };
}

const found = Object.entries(pieceModules).map(([path, piece]) => listPiece(path, piece));

/** All subjects in order, including those without pieces. */
export const subjects: readonly ListedSubject[] = Object.entries(subjectModules)
  .map(([path, subject]) => {
    const id = path.split('/')[2]!;
    return { ...subject, id, pieces: found.filter((piece) => piece.subject === id).sort(byOrder) };
  })
  .sort(byOrder);

/** All pieces in reading order. This loads every engine, so browser code must not import it. */
export const pieces: readonly ListedPiece[] = subjects.flatMap((subject) => subject.pieces);
