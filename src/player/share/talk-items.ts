import { fillStops, listSeriesEnds, selectStops } from '../talk/default-stops.ts';
import { MAX_TITLE_LENGTH, type NewItem } from '../talk/talk-edits.ts';
import type { SharedRun } from './shared-run.svelte.ts';

/** Lists the frames at which a slide of the reader's talk stops. Without ticks it tells the whole run. */
export function listTalkStops(run: SharedRun): readonly number[] {
  if (run.hasChosenFrames) return run.moments;
  const { index, last, player, ownFrames } = run;
  const start = (ownFrames[0] ?? 1) - 1;
  const labelled = Object.values(player.labels).filter((frame) => frame > start);
  // The labels of a scenario rarely mark the steps of a run that the reader has typed.
  const isTyped = player.scenario.hasCustomConfig && ownFrames.length === 0;
  const steps = isTyped ? listSeriesEnds(player.frames) : [];
  const stops = selectStops([index, start], ownFrames, [...labelled, last], steps).filter(
    (frame) => frame <= last,
  );
  return fillStops(stops, ownFrames.at(-1) ?? last);
}

/** Returns the typed title, or one that tells the reader's own run from the example. */
function getTitle({ title, selection, player }: SharedRun): string {
  const [first] = player.branch.run.deviations;
  if (!first || selection.title.trim()) return title;
  const { config } = player.branch.run;
  const name = config !== undefined && player.scenario.nameTypedRun?.(config);
  if (name) return `${title}: ${name}`.slice(0, MAX_TITLE_LENGTH);
  const action = player.scenario.engine.describe(player.frames[first.at]!.state, first.action);
  return `${title}, what if: ${action}`.slice(0, MAX_TITLE_LENGTH);
}

/** Creates the item of the run's slide, or one item for each of its questions. */
export function createTalkItems(run: SharedRun): readonly NewItem[] {
  const { player, topic } = run;
  const createItem = (title: string, frames: readonly number[]): NewItem => ({
    title,
    topic,
    scenario: player.scenario.id,
    kind: player.scenario.figures[0]!,
    query: run.getEmbedParameters(frames[0]!).toString(),
    stops: [...new Set(frames)].map((frame) => player.getFrameName(frame)),
  });
  if (!run.selection.isAsking) return [createItem(getTitle(run), listTalkStops(run))];
  return run.moments.map((frame, i) =>
    createItem(`${run.subject}: question ${i + 1}`, [frame, run.getQuestion(frame).reveal]),
  );
}
