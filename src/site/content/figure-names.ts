import { loadTopicsFor } from '#catalog/load-topics.ts';
import type { AnyScenario } from '#core/engine.ts';
import { getPieceId, getSecondFigureName } from '#core/piece-figure.ts';
import { describeMissingScenario } from '#core/run-file.ts';
import { labelFrames } from '#core/timeline.ts';
import { getScenario, type Topic } from '#core/topic.ts';
import { loadMainTimeline } from '../article/main-timeline.ts';
import { openAuthorRun } from './author-run.ts';
import { readRunSource } from './run-source.ts';
import { checkName, type Place, type Placed, SourceError } from './source-error.ts';

/** Names with which an author selects a figure. Any of them may be missing or wrong. */
export interface FigureNames extends Placed {
  readonly topic?: string | undefined;
  readonly scenario?: string | undefined;
  /** Kind of figure. Default: the scenario's first. */
  readonly figure?: string | undefined;
  /** Link to an author's run, or the path of an exported one, which names topic and scenario. */
  readonly run?: string | undefined;
}

export interface NamedFigure {
  readonly topic: string;
  readonly scenario: AnyScenario;
  readonly figure: string;
  /** Query of a link to the author's run, if that is the main line of `scenario`. */
  readonly run?: string | undefined;
  /** View that was open when the author's run was saved. */
  readonly savedView?: string | undefined;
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

const isIndex = (frame: unknown): boolean => /^\d+$/.test(String(frame));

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
export async function resolveFigure(names: FigureNames): Promise<NamedFigure> {
  if (names.run === undefined)
    return resolveFigureIn(await loadTopicsFor(names.topic, names.scenario), names);
  const { place } = names;
  const { scenario, parameters, ...source } = readRunSource(place, names.run);
  if (names.scenario) checkName(place, 'scenario of this run', names.scenario, [scenario]);
  const topics = await loadTopicsFor(names.topic ?? source.topic, scenario);
  const owner = topics.find(({ scenarios }) => scenarios.some(({ id }) => id === scenario));
  if (!owner) throw new SourceError(place, describeMissingScenario(scenario));
  const named = resolveFigureIn(topics, { topic: owner.id, ...names, scenario });
  const run = await openAuthorRun(place, named.scenario, parameters);
  const savedView = parameters.get('show') ?? undefined;
  return { ...named, scenario: run.scenario, run: run.query, savedView };
}

/** Returns the path of the embed page that shows a frame, which is a label or an index. */
export function getFramePath(
  { topic, scenario, run }: NamedFigure,
  frame: number | string,
  show: string | undefined,
): string {
  // Only the labelled frames of a scenario's own run have pages.
  const hasPage = run === undefined && !isIndex(frame);
  const query = [run, !hasPage && `f=${frame}`, show && `show=${show}`].filter(Boolean).join('&');
  return `/embed/${topic}/${scenario.id}/${hasPage ? `${frame}/` : ''}${query && `?${query}`}`;
}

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
  if (scenario === target.scenario.id) return target;
  const topics = await loadTopicsFor(target.topic, scenario);
  const topic = topics.find(({ id }) => id === target.topic)!;
  const shown = topic.scenarios.filter(({ figures }) => figures.includes(target.figure));
  checkName(place, `scenario of the figure ${target.figure}`, scenario, listIds(shown));
  return { topic: topic.id, figure: target.figure, scenario: getScenario(topic, scenario) };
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

/** Returns the index of a frame that is named by its label or its index. Throws if the run lacks it. */
export async function checkFrame(
  place: Place,
  scenario: AnyScenario,
  frame: number | string | undefined,
): Promise<number> {
  const [main] = (await loadMainTimeline(scenario)).branches;
  const last = main!.frames.length - 1;
  if (isIndex(frame) && Number(frame) <= last) return Number(frame);
  const isLabel = Number.isNaN(Number(frame)) && (!main!.isGiven || `${frame}` in scenario.labels);
  if (isLabel) return checkLabel(place, scenario, frame as string | undefined);
  const run = main!.isGiven ? 'This run' : `“${scenario.id}”`;
  const problem = frame === undefined ? 'The frame is missing.' : `${run} has no frame ${frame}.`;
  throw new SourceError(place, `${problem} Use 0 to ${last}.`);
}

/** Checks the attributes `from` and `frame` of a figure. */
export async function checkFrames(
  scenario: AnyScenario,
  { place, from, frame }: Placed & Partial<Record<'from' | 'frame', number | string | undefined>>,
): Promise<void> {
  for (const name of [from, frame === 'poster' ? undefined : frame])
    if (name !== undefined) await checkFrame(place, scenario, name);
}
