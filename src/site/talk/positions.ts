import { getFigureAddress, type Slide, type SlideFigure } from '#player/talk/talk.ts';

/** Place in a talk: the index of a slide, and the index of one of its figure's stops. */
export interface Position {
  readonly slide: number;
  readonly stop: number;
}

/** Lists the positions in the order in which the clicker reaches them. */
export const listPositions = (slides: readonly Slide[]): readonly Position[] =>
  slides.flatMap(({ figure }, slide) =>
    (figure?.stops ?? ['']).map((_, stop) => ({ slide, stop })),
  );

const isQuestion = ({ query }: SlideFigure): boolean =>
  new URLSearchParams(query).get('ask') === '1';

/** Returns the slides with only the last stop of each figure. A question keeps its answer's. */
export const keepLastStops = (slides: readonly Slide[]): readonly Slide[] =>
  slides.map((slide) => {
    const { figure } = slide;
    if (!figure || isQuestion(figure)) return slide;
    return { ...slide, figure: { ...figure, stops: figure.stops.slice(-1) } };
  });

/** Returns a position's address: `#7` for the seventh slide, and `#7.2` for its second stop. */
export const formatHash = ({ slide, stop }: Position): string =>
  `#${slide + 1}${stop > 0 ? `.${stop + 1}` : ''}`;

/** Finds the index of the position with an address, or of the nearest one before it. */
export function findPosition(positions: readonly Position[], hash: string): number {
  const [slide = 0, stop = 0] = hash
    .slice(1)
    .split('.')
    .map((number) => Number(number) - 1);
  const index = positions.findLastIndex(
    (each) => each.slide < slide || (each.slide === slide && each.stop <= stop),
  );
  return Math.max(0, index);
}

/** Successive slides with the same run. They share an iframe, so that the figure moves between them. */
export interface Scene {
  readonly first: number;
  readonly last: number;
}

export function listScenes(slides: readonly Slide[]): readonly Scene[] {
  const scenes: Scene[] = [];
  let previous: SlideFigure | undefined;
  for (const [index, { figure }] of slides.entries()) {
    if (!figure) continue;
    const isSameRun = previous && getFigureAddress(previous, {}) === getFigureAddress(figure, {});
    scenes.push({ first: isSameRun ? scenes.pop()!.first : index, last: index });
    previous = figure;
  }
  return scenes;
}

/** Identifies a figure's run, whichever view shows it. */
function nameRun(figure: SlideFigure): string {
  return getFigureAddress(figure, { show: '' }).split(/[?&]/).toSorted().join();
}

/** Finds the frame from which a forward press plays to a figure's stop. */
export function findStart(
  slides: readonly Slide[],
  { slide, stop }: Position,
): { readonly from: string; readonly hasLeadIn: boolean } {
  const figure = slides[slide]!.figure!;
  if (stop > 0) return { from: figure.stops[stop - 1]!, hasLeadIn: false };
  // A question is about its own frame, and would be shown over the earlier ones.
  if (isQuestion(figure)) return { from: figure.stops[0]!, hasLeadIn: false };
  if (figure.from !== undefined) return { from: figure.from, hasLeadIn: true };
  const index = slides.slice(0, slide).findLastIndex((each) => each.figure);
  const previous = slides[index]?.figure;
  if (!previous || nameRun(previous) !== nameRun(figure)) return { from: '0', hasLeadIn: true };
  const isOnScreen = index === slide - 1 && previous.query === figure.query;
  return { from: previous.stops.at(-1)!, hasLeadIn: !isOnScreen };
}
