import { withBase } from '#core/base-path.ts';
import { getSimulatorPath } from '#core/topic.ts';
import { getFigurePath, type SlideFigure } from '#player/talk/talk.ts';

export interface RunLink {
  readonly path: string;
  readonly label: string;
}

/** Fetches the IDs of the scenarios that a simulator can show. Without a network, there are none. */
export const fetchSimulatorScenarios = (): Promise<readonly string[]> =>
  fetch(withBase('/simulators/scenarios.json'))
    .then((response) => response.json())
    .catch(() => []);

/** Links to the first stop of a slide's run: in the simulator, or else on the figure's own page. */
export function getRunLink(figure: SlideFigure, simulatorScenarios: readonly string[]): RunLink {
  const { topic, scenario, query, stops } = figure;
  const run = new URLSearchParams(query);
  run.set('f', stops[0]!);
  // A question would hide the controls.
  run.delete('ask');
  if (!simulatorScenarios.includes(scenario))
    return { path: `${getFigurePath(figure)}?${run}`, label: 'Open the figure' };
  return {
    path: `${getSimulatorPath(topic)}?figure=simulator&scenario=${scenario}&${run}`,
    label: 'Open in the simulator',
  };
}
