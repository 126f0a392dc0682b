import type { AnyScenario } from '#core/engine.ts';
import type { FigureSpec } from '#player/stage.ts';

/** Lazy loaders of the figures, so that a page fetches only those that it contains. */
const modules = import.meta.glob<{ default: FigureSpec }>('../topics/*/figures/*.figure.ts');
const pictures = import.meta.glob<FigureSpec['stage']>('../pieces/*/*/Picture.svelte', {
  import: 'default',
});

export interface ResolvedFigure {
  readonly spec: FigureSpec;
  readonly scenario: AnyScenario;
  /** All scenarios that the figure can show, in the topic's order. */
  readonly scenarios: readonly AnyScenario[];
}

const getPicturePath = (piece: string) =>
  Object.keys(pictures).find((path) => path.endsWith(`/${piece}/Picture.svelte`)) ?? '';
const getFigurePath = (topic: string, figure: string) =>
  `../topics/${topic}/figures/${figure}.figure.ts`;

/** Loads a figure and its scenario by name. Throws an `Error` that lists the valid names. */
export async function findFigure(
  topic: string,
  figure: string,
  scenario: string,
): Promise<ResolvedFigure> {
  const spec = await findSpec(topic, figure);
  const scenarios = spec.scenarios.filter((s) => s.figures.includes(figure));
  const found = scenarios.find((s) => s.id === scenario);
  if (!found) {
    const ids = scenarios.map((s) => s.id).join(', ');
    throw new Error(`${figure} cannot show “${scenario}”; it can show ${ids}.`);
  }
  return { spec, scenario: found, scenarios };
}

/** Loads a figure's definition by name. Throws an `Error` that lists the valid names. */
export async function findSpec(topic: string, figure: string): Promise<FigureSpec> {
  if (topic === 'pieces' || getPicturePath(figure) in pictures) return loadPieceSpec(figure);
  const load = modules[getFigurePath(topic, figure)];
  if (!load)
    throw new Error(`There is no figure “${figure}” in “${topic}”; ${describeFigures(topic)}`);
  return (await load()).default;
}

/** Builds the figure definition of a small piece. */
async function loadPieceSpec(id: string): Promise<FigureSpec> {
  const load = pictures[getPicturePath(id)];
  if (!load) throw new Error(`There is no piece “${id}”.`);
  const [stage, { pieces }] = await Promise.all([load(), import('./pieces.ts')]);
  const { title, scenarios, panelHeight = 0 } = pieces.find((piece) => piece.id === id)!;
  return { title, stage, scenarios, panelHeight };
}

function describeFigures(topic: string): string {
  const [start, end] = getFigurePath(topic, '*').split('*') as [string, string];
  const names = Object.keys(modules)
    .filter((path) => path.startsWith(start))
    .map((path) => path.slice(start.length, -end.length));
  return names.length > 0 ? `it has ${names.join(', ')}.` : 'no such topic has any.';
}
