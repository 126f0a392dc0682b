import { loadTopicsFor } from '#catalog/load-topics.ts';
import type { AnyScenario } from '#core/engine.ts';
import { getPieceId, getSecondFigureName } from '#core/piece-figure.ts';
import { labelFrames } from '#core/timeline.ts';
import { getScenario, type Topic } from '#core/topic.ts';
import { loadMainTimeline } from '../article/main-timeline.ts';
import { checkName, type Place, type Placed, SourceError } from './source-error.ts';

/** Names with which an author selects a figure. Any of them may be missing or wrong. */
export interface FigureNames extends Placed {
  readonly topic?: string | undefined;
  readonly scenario?: string | undefined;
  /** Kind of figure. Default: the scenario's first. */
  readonly figure?: string | undefined;
}

export interface NamedFigure {
  readonly topic: string;
  readonly scenario: AnyScenario;
  readonly figure: string;
}

/** Attributes that `scripts/narrative/` gives to a `<Point>` or `<Predict>`. */
export interface PointerNames extends FigureNames {
  /** Element ID of the figure in the page. */
  readonly figureId: string;
  /** Scenario with which that figure opens, in an article. */
  readonly figureScenario?: string;
  readonly figurePlace?: Place;
  /** ID of the piece, in a piece's text. */
  readonly piece?: string;
}

const listIds = (items: readonly { readonly id: string }[]): string[] => items.map(({ id }) => id);

/** Pieces have hundreds of scenarios, so an error lists those with the same first word, or one each. */
function suggestPieceScenarios({ scenarios }: Topic, name = ''): readonly string[] {
  const byPiece = [...Map.groupBy(scenarios, ({ figures }) => getPieceId(figures[0]!))];
  const similar = byPiece.filter(([id]) => id.split('-')[0] === name.split('-')[0]);
  return similar.length > 0
    ? similar.flatMap(([, own]) => listIds(own))
    : byPiece.map(([, own]) => own[0]!.id);
}

/** Looks up a figure's names in some topics. Throws a `SourceError` that lists the valid ones. */
export function resolveFigureIn(
  topics: readonly Topic[],
  { place, ...names }: FigureNames,
): NamedFigure {
  const owner = topics.find(({ scenarios }) => scenarios.some(({ id }) => id === names.scenario));
  if (owner && owner.id !== names.topic)
    throw new SourceError(
      place,
      `The scenario “${names.scenario}” needs topic="${owner.id}", not “${names.topic ?? ''}”. The topics are: ${listIds(topics).join(', ')}.`,
    );
  checkName(place, 'topic', names.topic, listIds(topics));
  const topic = topics.find(({ id }) => id === names.topic)!;
  if (!owner) {
    const valid = topic.article
      ? listIds(topic.scenarios)
      : suggestPieceScenarios(topic, names.scenario);
    checkName(place, `scenario of ${topic.id}`, names.scenario, valid);
  }
  const scenario = getScenario(topic, names.scenario!);
  const { figure = scenario.figures[0]! } = names;
  checkName(place, `figure of ${topic.id}/${scenario.id}`, figure, scenario.figures);
  return { topic: topic.id, scenario, figure };
}

/** Like `resolveFigureIn` with all topics, but loads only those that it needs. */
export const resolveFigure = async (names: FigureNames): Promise<NamedFigure> =>
  resolveFigureIn(await loadTopicsFor(names.topic, names.scenario), names);

async function resolvePieceFigure({ place, piece, figureId }: PointerNames): Promise<NamedFigure> {
  const { pieces } = await import('#catalog/pieces.ts');
  const { id, listedIn: topic, scenarios, second } = pieces.find(({ id }) => id === piece)!;
  checkName(place, 'figureId', figureId, second ? ['piece', 'second'] : ['piece']);
  return figureId === 'piece'
    ? { topic, scenario: scenarios[0]!, figure: id }
    : { topic, scenario: second!.scenarios[0]!, figure: getSecondFigureName(id) };
}

/** Looks up the scenario of a pointer, which its figure has to be able to show. */
export async function resolvePointer(names: PointerNames): Promise<NamedFigure> {
  const target = names.piece
    ? await resolvePieceFigure(names)
    : await resolveFigure({ ...names, scenario: names.figureScenario, place: names.figurePlace! });
  const { place, scenario = target.scenario.id } = names;
  const topics = await loadTopicsFor(target.topic, scenario);
  const topic = topics.find(({ id }) => id === target.topic)!;
  const shown = topic.scenarios.filter(({ figures }) => figures.includes(target.figure));
  checkName(place, `scenario of the figure ${target.figure}`, scenario, listIds(shown));
  return { ...target, scenario: getScenario(topic, scenario) };
}

/** Returns the index of the frame with a label. Throws unless the scenario's run reaches one. */
export async function checkLabel(
  place: Place,
  definition: AnyScenario,
  label: string | undefined,
): Promise<number> {
  const { scenario, branches } = await loadMainTimeline(definition);
  const labels = labelFrames(scenario, branches[0]!.frames);
  checkName(place, `frame label of the scenario “${scenario.id}”`, label, Object.keys(labels));
  return labels[label!]!;
}

/** Checks the attributes `from` and `frame` of a figure, which are labels or indices. */
export async function checkFrames(
  scenario: AnyScenario,
  { place, from, frame }: Placed & Partial<Record<'from' | 'frame', number | string | undefined>>,
): Promise<void> {
  const last = (await loadMainTimeline(scenario)).branches[0]!.frames.length - 1;
  for (const name of [from, frame === 'poster' ? undefined : frame]) {
    if (name === undefined) continue;
    if (!/^\d+$/.test(String(name))) await checkLabel(place, scenario, String(name));
    else if (Number(name) > last)
      throw new SourceError(place, `“${scenario.id}” has no frame ${name}. Use 0 to ${last}.`);
  }
}
