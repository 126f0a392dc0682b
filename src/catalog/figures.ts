import type { AnyScenario } from '#core/engine.ts';
import type { FigureSpec } from '#player/stage.ts';

/** Lazy loaders of the figures, so that a page fetches only those that it contains. */
const modules = import.meta.glob<{ default: FigureSpec }>('../topics/*/figures/*.figure.ts');

export interface ResolvedFigure {
  readonly spec: FigureSpec;
  readonly scenario: AnyScenario;
  /** All scenarios that the figure can show, in the topic's order. */
  readonly scenarios: readonly AnyScenario[];
}

const getFigurePath = (topic: string, figure: string) =>
  `../topics/${topic}/figures/${figure}.figure.ts`;

/** Loads a figure like `findSpec`, with a scenario. Throws an `Error` that lists the valid names. */
export async function findFigure(
  topic: string,
  figure: string,
  scenario: string,
  script?: string,
): Promise<ResolvedFigure> {
  const spec = await findSpec(topic, figure, script);
  const scenarios = spec.scenarios.filter((s) => s.figures.includes(figure));
  const found = scenarios.find((s) => s.id === scenario);
  if (!found) {
    const ids = scenarios.map((s) => s.id).join(', ');
    throw new Error(`${figure} cannot show “${scenario}”; it can show ${ids}.`);
  }
  return { spec, scenario: found, scenarios };
}

/**
 * Loads a figure's definition by name, or from the URL `script` if the page has one. A piece's
 * figure has the piece's ID as its name. Throws an `Error` that lists the valid names.
 */
export async function findSpec(
  topic: string,
  figure: string,
  script?: string,
): Promise<FigureSpec> {
  if (script) return (await import(/* @vite-ignore */ script)).default;
  const load = modules[getFigurePath(topic, figure)];
  if (load) return (await load()).default;
  const piece = await (await import('./piece-figures.ts')).loadPieceFigure(figure);
  if (piece) return piece;
  if (topic === 'pieces') throw new Error(`There is no piece “${figure}”.`);
  throw new Error(`There is no figure “${figure}” in “${topic}”; ${describeFigures(topic)}`);
}

function describeFigures(topic: string): string {
  const [start, end] = getFigurePath(topic, '*').split('*') as [string, string];
  const names = Object.keys(modules)
    .filter((path) => path.startsWith(start))
    .map((path) => path.slice(start.length, -end.length));
  return names.length > 0 ? `it has ${names.join(', ')}.` : 'no such topic has any.';
}
