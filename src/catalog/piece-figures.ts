import type { PieceFigure } from '#pieces/kit/figure.ts';

/**
 * Lazy loaders of the pieces' figures. This table grows with every piece, so a built page names the
 * script of its own piece instead (`scripts/optimize-html.ts`).
 */
const loaders = import.meta.glob<PieceFigure>('../pieces/*/*/*.figure.ts', { import: 'default' });

/** Loads the figure of a piece; `undefined` if there is no such piece. */
export async function loadPieceFigure(id: string): Promise<PieceFigure | undefined> {
  const path = Object.keys(loaders).find((each) => each.endsWith(`/${id}/${id}.figure.ts`));
  return path === undefined ? undefined : loaders[path]!();
}
