import { type AnyScenario, loadConfig, withCustomConfig } from '#core/engine.ts';
import { type Branch, computeFrames, getBranch, type Run } from '#core/timeline.ts';
import type { Position } from './replaced-runs.svelte.ts';

/** All branches of a player without their frames, for a reload of the same page. */
interface SavedPosition extends Omit<Position, 'timeline'> {
  readonly branches: readonly (Omit<Branch, 'frames'> & { readonly length: number })[];
  readonly nextId: number;
  /** Caption of the frame, which shows whether the page still computes the same run. */
  readonly caption: string;
}

function getCaption({ timeline, branch, frame }: Position): string {
  const { state, events } = getBranch(timeline, branch).frames[frame]!;
  return timeline.scenario.engine.caption(state, events);
}

/** Returns a player's position as JSON. */
export function savePosition(position: Position): string {
  const caption = getCaption(position);
  const { timeline, ...selection } = position;
  const branches = timeline.branches.map(({ frames, ...rest }) => ({
    ...rest,
    length: frames.length,
  }));
  const saved: SavedPosition = { ...selection, branches, nextId: timeline.nextId, caption };
  return JSON.stringify(saved);
}

/** Computes a saved position again. Rejects if the scenarios do not reproduce it. */
export async function loadPosition(
  json: string,
  scenarios: readonly AnyScenario[],
): Promise<Position> {
  const { branches: saved, nextId, caption, ...selection }: SavedPosition = JSON.parse(json);
  const main = saved[0]!.run;
  const preset = await loadConfig(scenarios.find(({ id }) => id === main.scenario)!);
  const configure = ({ config }: Run): AnyScenario =>
    config === undefined ? preset : withCustomConfig(preset, config);
  const branches: Branch[] = [];
  for (const { length, ...branch } of saved) {
    const shared = branches
      .find(({ id }) => id === branch.parent)
      ?.frames.slice(0, branch.forkAt + 1);
    const frames = computeFrames(configure(branch.run), branch.run, shared).slice(0, length);
    branches.push({ ...branch, frames });
  }
  const position = { ...selection, timeline: { scenario: configure(main), branches, nextId } };
  if (getCaption(position) !== caption) throw new Error('The saved run has changed.');
  return position;
}
