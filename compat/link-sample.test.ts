import { afterAll } from 'vitest';
import { topics } from '#catalog/topics.ts';
import { clearMainLines } from './main-lines.ts';
import { describeLinks } from './suites/links.ts';

// `npm test` defers `runs.test.ts`, so this file checks the released links of a few scenarios.
const STRIDE = 20;
const sample = new Set(
  topics.flatMap(({ id, scenarios }) =>
    scenarios.filter((_, index) => index % STRIDE === 0).map((scenario) => `${id}/${scenario.id}`),
  ),
);

describeLinks((key) => sample.has(key));
afterAll(clearMainLines);
