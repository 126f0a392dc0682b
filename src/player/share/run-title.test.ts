import { expect, test } from 'vitest';
import { changeConfig } from '#core/configure.ts';
import { jugsScenario } from '#core/testing/jugs.ts';
import { openTimeline } from '#core/timeline.ts';
import { getRunTitle } from './run-title.ts';

test('a run under other settings is named by them, and not by its preset', () => {
  const describeSettings = (config: object) => [
    'isMarked' in config ? 'Marked jugs' : 'Plain jugs',
  ];
  const scenario = { ...jugsScenario, describeSettings };
  const config = { ...scenario.config, isMarked: true };
  const { timeline } = changeConfig(openTimeline(scenario), { config, branch: 0, frame: 0 });
  const titles = timeline.branches.map((branch) => getRunTitle({ branch, scenario, timeline }));
  expect(titles).toEqual([jugsScenario.title, 'Marked jugs']);
});
