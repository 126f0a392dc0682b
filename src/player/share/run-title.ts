import type { Player } from '../player.svelte.ts';

type ShownRun = Pick<Player, 'branch' | 'scenario' | 'timeline'>;

/** Returns the title of the shown run: its changed settings, unless its scenario has a title for them. */
export function getRunTitle({ branch, scenario, timeline }: ShownRun): string {
  const hasOtherSettings = branch.id !== 0 && branch.parent === null;
  return hasOtherSettings && scenario.title === timeline.scenario.title
    ? branch.title
    : scenario.title;
}
