import { expect, test } from 'vitest';
import { loadConfig } from '#core/engine.ts';
import { encodeRun, type OpenedLink, openLink } from '#core/link.ts';
import { findLinkObstacle } from '#core/link-check.ts';
import { createMainRun } from '#core/timeline.ts';
import type { Race } from '../engine/race/engine.ts';
import { createCustomRaceScenario, raceScenarios } from './race.ts';
import type { RaceInputs } from './race-load.ts';

const preset = await loadConfig(raceScenarios[0]!);
const INPUTS: RaceInputs = {
  record: 100,
  order: 'sequential',
  deletes: 0,
  disk: 1,
  memory: 3,
  ratio: 10,
  stores: 'today',
};

function reopen(inputs: RaceInputs): Promise<OpenedLink> {
  const run = createMainRun(createCustomRaceScenario(preset.config, inputs));
  return openLink(preset, new URLSearchParams({ f: 'end', a: encodeRun(run) }));
}

test('a link computes the race from the choices, and can be shared again', async () => {
  const { timeline, notice } = await reopen(INPUTS);
  const { bytes, alive, lanes }: Race = timeline.scenario.config;
  expect(notice).toBeNull();
  // 200,000 records of 100 bytes, of which none is overwritten.
  expect([bytes, alive]).toEqual([20e6, 20e6]);
  expect(lanes.map(({ store }) => store)).toContain('incremental');
  expect(findLinkObstacle(timeline.branches[0]!.run, raceScenarios)).toBeNull();
});

test('a link cannot ask for a workload that the form does not offer', async () => {
  expect((await reopen({ ...INPUTS, record: 1e9 })).notice).not.toBeNull();
});

test('a race over a file has no link', () => {
  const run = createMainRun(createCustomRaceScenario(preset.config, null));
  expect(findLinkObstacle(run, raceScenarios)).toBe('local');
});
