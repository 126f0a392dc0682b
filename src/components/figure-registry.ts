import type { AnyScenario } from '../lab/engine.ts';
import type { FigureSpec } from '../player/stage.ts';

/** Each figure is a file, fetched by itself, so that a page carries only those that stand on it. */
const modules = import.meta.glob<{ default: FigureSpec }>('../topics/*/figures/*.figure.ts');
const pictures = import.meta.glob<FigureSpec['stage']>('../pieces/*/Picture.svelte', {
  import: 'default',
});

export interface FoundFigure {
  readonly spec: FigureSpec;
  readonly scenario: AnyScenario;
  /** All that the figure can show, in the topic's order. */
  readonly scenarios: readonly AnyScenario[];
}

const picturePath = (piece: string) => `../pieces/${piece}/Picture.svelte`;
const pathOf = (topic: string, figure: string) => `../topics/${topic}/figures/${figure}.figure.ts`;

/** Finds a figure and its scenario by name. Throws an `Error` naming what there is instead. */
export async function findFigure(
  topic: string,
  figure: string,
  scenario: string,
): Promise<FoundFigure> {
  const spec = await findSpec(topic, figure);
  const scenarios = spec.scenarios.filter((s) => s.figures.includes(figure));
  const found = scenarios.find((s) => s.id === scenario);
  if (!found) {
    const ids = scenarios.map((s) => s.id).join(', ');
    throw new Error(`${figure} cannot show “${scenario}”; it can show ${ids}.`);
  }
  return { spec, scenario: found, scenarios };
}

/** A figure by name, whatever it is to show. Throws an `Error` naming what there is instead. */
export async function findSpec(topic: string, figure: string): Promise<FigureSpec> {
  if (topic === 'pieces' || picturePath(figure) in pictures) return pieceSpec(figure);
  const load = modules[pathOf(topic, figure)];
  if (!load) throw new Error(`There is no figure “${figure}” in “${topic}”; ${known(topic)}`);
  return (await load()).default;
}

/** The figure of a small piece: its picture, and the scenarios of its description. */
async function pieceSpec(id: string): Promise<FigureSpec> {
  const load = pictures[picturePath(id)];
  if (!load) throw new Error(`There is no piece “${id}”.`);
  const [stage, { pieces }] = await Promise.all([load(), import('../pieces/pieces.ts')]);
  const { title, scenarios, panel = 0 } = pieces.find((piece) => piece.id === id)!;
  return { title, stage, scenarios, panelHeight: panel };
}

function known(topic: string): string {
  const [start, end] = pathOf(topic, '*').split('*') as [string, string];
  const names = Object.keys(modules)
    .filter((path) => path.startsWith(start))
    .map((path) => path.slice(start.length, -end.length));
  return names.length > 0 ? `it has ${names.join(', ')}.` : 'no such topic has any.';
}
