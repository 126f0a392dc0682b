import * as v from 'valibot';
import { expect, test } from 'vitest';
import type { AnyScenario } from './engine.ts';
import { encodeRun, openLink } from './link.ts';
import { findLinkObstacle, type LinkObstacle } from './link-check.ts';
import { jugsScenario } from './testing/jugs.ts';
import { createMainRun, type Run } from './timeline.ts';

const main = createMainRun(jugsScenario);
const { configSchema: _, ...fixed } = jugsScenario;
const configurable: AnyScenario = {
  ...fixed,
  configSchema: v.pipe(
    v.union([v.string(), v.number()]),
    v.transform(() => fixed.config),
  ),
};
const squares = Array.from({ length: 2_000 }, (_, i) => i * i).join();

test.each<[string, AnyScenario, Partial<Run>, LinkObstacle | null]>([
  ['the main line', fixed, {}, null],
  ['a valid configuration', configurable, { config: 1 }, null],
  ['a configuration without a schema', fixed, { config: 1 }, 'local'],
  ['an invalid configuration', configurable, { config: true }, 'local'],
  ['a value that JSON lacks', configurable, { config: Infinity }, 'local'],
  ['a long text', configurable, { config: squares }, 'too-long'],
  ['a long text that compresses well', configurable, { config: 'é'.repeat(40_000) }, 'too-long'],
])('%s gets a link exactly if that link opens', async (_, scenario, change, obstacle) => {
  const run = { ...main, ...change };
  expect(findLinkObstacle(run, [scenario])).toBe(obstacle);
  const { notice } = await openLink(scenario, new URLSearchParams({ a: encodeRun(run) }));
  expect(notice === null).toBe(obstacle === null);
});

test('a scenario that the figure does not list has no link, whatever its ID', () => {
  expect(findLinkObstacle({ ...main, scenario: 'own-jugs' }, [fixed])).toBe('local');
});

test('more than 200 actions are too many, however short their text', () => {
  const deviations = Array.from({ length: 201 }, (_, at) => ({ at, action: 0 }));
  expect(findLinkObstacle({ ...main, deviations }, [fixed])).toBe('too-long');
  expect(findLinkObstacle({ ...main, deviations: deviations.slice(1) }, [fixed])).toBeNull();
});
