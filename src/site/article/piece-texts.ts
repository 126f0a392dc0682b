import type { ListedPiece } from '#catalog/pieces.ts';

const texts = import.meta.glob<string>('../../pieces/*/*/page.mdx', {
  eager: true,
  query: '?raw',
  import: 'default',
});

/** Returns the MDX source of a piece's page. */
export const getPieceText = ({ subject, id }: ListedPiece): string =>
  texts[`../../pieces/${subject}/${id}/page.mdx`]!;
