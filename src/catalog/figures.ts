import type { AnyScenario } from '#core/engine.ts';
import type { FigureSpec } from '#player/stage.ts';

export interface ResolvedFigure {
  readonly spec: FigureSpec;
  readonly scenario: AnyScenario;
  /** All scenarios that the figure can show, in the topic's order. */
  readonly scenarios: readonly AnyScenario[];
}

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
  const { listFigures, loadTopicFigure } = await import('./topic-figures.ts');
  const spec =
    (await loadTopicFigure(topic, figure)) ??
    (await (await import('./piece-figures.ts')).loadPieceFigure(figure));
  if (spec) return spec;
  if (topic === 'pieces') throw new Error(`There is no piece “${figure}”.`);
  const names = listFigures(topic);
  const known = names.length > 0 ? `it has ${names.join(', ')}.` : 'no such topic has any.';
  throw new Error(`There is no figure “${figure}” in “${topic}”; ${known}`);
}
