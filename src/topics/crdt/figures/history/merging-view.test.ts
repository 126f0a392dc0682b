import { expect, test } from 'vitest';
import { computeFrames, createMainRun } from '../../../../lab/timeline.ts';
import { historyScenarios, type MergingFrame } from '../../history-scenarios.ts';
import { createMergingView } from './merging-view.ts';
import { getPaneCaptions } from './pane-captions.ts';

const playScenario = (id: string) => {
  const scenario = historyScenarios.find((one) => one.id === id)!;
  return computeFrames(scenario, createMainRun(scenario)) as readonly MergingFrame[];
};
const [, , , arrived, merged, dropped] = playScenario('one-tea').map(createMergingView);

test('at the fork, Ada’s edit is outside the prepare version', () => {
  expect(arrived!.graph.walkerPosition).toBe('fork');
  expect(arrived!.walkerRuns!.map(({ text, state }) => [text, state])).toEqual([
    ['green·', 'compared'],
  ]);
  expect(arrived!.transform!.steps).toMatchObject([{ edit: { text: 'green·' }, to: null }]);
});

test('Ben’s letters hang on the a, the last letter of the text above, in both trees', () => {
  for (const runs of [merged!.crdtRuns, merged!.walkerRuns!]) {
    expect(runs[0]).toMatchObject({ text: ',·milk', state: 'active', parent: -1, baseIndex: 2 });
  }
});

test('in the end eg-walker has a text, and the CRDT each letter', () => {
  expect(dropped).toMatchObject({ walkerRuns: null, walkerText: 'green tea, milk' });
  expect(dropped!.crdtSizeLabel).toBe('15 letters, none deleted');
});

test('consecutive edits form chains whose edges do not cross', () => {
  const { crdtRuns } = createMergingView(playScenario('long-fork').at(-1)!);
  expect(crdtRuns.map(({ parent }) => parent)).toEqual([-1, 0, 1, 2, -1, 4, 5, 6]);
});

test('every pane caption fits its card', () => {
  for (const { id } of historyScenarios) {
    const lines = playScenario(id).flatMap((frame) => getPaneCaptions(frame).flat());
    for (const line of lines) expect(line?.length ?? 0, line).toBeLessThanOrEqual(36);
  }
});
