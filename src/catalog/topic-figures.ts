import type { FigureSpec } from '#player/stage.ts';

/** Lazy loaders of the topics' figures. A built page needs this table as little as that of the pieces. */
const loaders = import.meta.glob<FigureSpec>('../topics/*/figures/*.figure.ts', {
  import: 'default',
});

const getFigurePath = (topic: string, figure: string): string =>
  `../topics/${topic}/figures/${figure}.figure.ts`;

/** Loads a topic's figure by name; `undefined` if there is none. */
export const loadTopicFigure = async (
  topic: string,
  figure: string,
): Promise<FigureSpec | undefined> => loaders[getFigurePath(topic, figure)]?.();

/** Lists the names of a topic's figures. */
export function listFigures(topic: string): readonly string[] {
  const [start, end] = getFigurePath(topic, '*').split('*') as [string, string];
  return Object.keys(loaders)
    .filter((path) => path.startsWith(start))
    .map((path) => path.slice(start.length, -end.length));
}
