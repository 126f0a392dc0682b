import { expect, test } from 'vitest';
import { computeFrames, createMainRun } from '../../../../lab/timeline.ts';
import { historyScenarios, type MergingFrame } from '../../history-scenarios.ts';
import { mergingView } from './merging-view.ts';
import { paneWords } from './pane-words.ts';

const framesOf = (id: string) => {
  const scenario = historyScenarios.find((one) => one.id === id)!;
  return computeFrames(scenario, createMainRun(scenario)) as readonly MergingFrame[];
};
const [, , , arrived, merged, dropped] = framesOf('one-tea').map(mergingView);

test('back at the fork, what Ada wrote counts as not yet written', () => {
  expect(arrived!.graph.stands).toBe('fork');
  expect(arrived!.tree!.map(({ text, state }) => [text, state])).toEqual([['green·', 'compared']]);
  expect(arrived!.rewriting!.past).toMatchObject([{ edit: { text: 'green·' }, to: null }]);
});

test('Ben’s letters hang on the a, the last letter of the text above, in both trees', () => {
  for (const runs of [merged!.hung, merged!.tree!]) {
    expect(runs[0]).toMatchObject({ text: ',·milk', state: 'active', parent: -1, letter: 2 });
  }
});

test('in the end eg-walker has a text, and the CRDT each letter', () => {
  expect(dropped).toMatchObject({ tree: null, piece: 'green tea, milk' });
  expect(dropped!.kept).toBe('15 letters, none deleted');
});

test('what is written one behind the other hangs on one another, without crossing', () => {
  const { hung } = mergingView(framesOf('long-fork').at(-1)!);
  expect(hung.map(({ parent }) => parent)).toEqual([-1, 0, 1, 2, -1, 4, 5, 6]);
});

test('what is said below each of the three fits its card', () => {
  for (const { id } of historyScenarios) {
    const lines = framesOf(id).flatMap((frame) => paneWords(frame).flat());
    for (const line of lines) expect(line?.length ?? 0, line).toBeLessThanOrEqual(36);
  }
});
