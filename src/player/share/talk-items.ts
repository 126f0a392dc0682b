import { MAX_TITLE_LENGTH, type NewItem } from '../talk/talk-edits.ts';
import type { SharedRun } from './shared-run.svelte.ts';

/** Returns the typed title, or one that tells the reader's own run from the example. */
export function getTalkTitle({ title, selection, player }: SharedRun): string {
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
  if (!run.selection.isAsking) return [createItem(getTalkTitle(run), run.stops)];
  return run.stops.map((frame, i) =>
    createItem(`${run.subject}: question ${i + 1}`, [frame, run.getQuestion(frame).reveal]),
  );
}
