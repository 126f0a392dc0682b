import type { AnyScenario } from '#core/engine.ts';
import type * as Timelines from '#core/timeline.ts';
import type { Player } from '#player/player.svelte.ts';

/** Creates the part of a player that questions and links read. A whole one needs Svelte. */
export function createQuestionPlayer(
  { openTimeline, labelFrames }: Pick<typeof Timelines, 'openTimeline' | 'labelFrames'>,
  scenario: AnyScenario,
): Player {
  const timeline = openTimeline(scenario);
  const branch = timeline.branches[0]!;
  const { frames } = branch;
  const player: Partial<Player> = {
    scenario,
    timeline,
    branch,
    branchId: branch.id,
    frames,
    labels: labelFrames(scenario, frames),
    last: frames.length - 1,
    getFrameName: String,
    display: { addToLink: () => {} } as unknown as Player['display'],
  };
  return player as Player;
}
