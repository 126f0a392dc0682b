import { afterAll } from 'vitest';
import { clearMainLines } from './main-lines.ts';
import { describeLinks } from './suites/links.ts';
import { describeOwnRuns } from './suites/own-runs.ts';
import { describeScenarios } from './suites/scenarios.ts';
import { describeTalks } from './suites/talks.ts';

// These suites share one file, and so one process, which computes each main line once.
describeScenarios();
describeLinks();
describeOwnRuns();
describeTalks();
afterAll(clearMainLines);
