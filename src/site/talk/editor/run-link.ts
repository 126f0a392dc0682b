import { getSimulatorPath } from '#core/topic.ts';
import { getFigurePath, type SlideFigure } from '#player/talk/talk.ts';

/** The topics that have a simulator, by their IDs, each with the scenarios that it can show. */
export type Simulators = Readonly<
  Record<string, { readonly title: string; readonly scenarios: readonly string[] }>
>;

export interface RunLink {
  readonly path: string;
  readonly label: string;
}

/** Links to the first stop of a slide's run: in the simulator, or else on the figure's own page. */
export function getRunLink(figure: SlideFigure, simulators: Simulators): RunLink {
  const { topic, scenario, query, stops } = figure;
  const run = new URLSearchParams(query);
  run.set('f', stops[0]!);
  // A question would hide the controls.
  run.delete('ask');
  if (!simulators[topic]?.scenarios?.includes(scenario))
    return { path: `${getFigurePath(figure)}?${run}`, label: 'Open the figure' };
  return {
    path: `${getSimulatorPath(topic)}?figure=simulator&scenario=${scenario}&${run}`,
    label: 'Open in the simulator',
  };
}
