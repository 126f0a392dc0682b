import { describe, expect, test } from 'vitest';
import { withCustomConfig } from '../../../../lab/engine.ts';
import { encodeRun, MAX_RUN_TEXT } from '../../../../lab/link.ts';
import { roundTripRun } from '../../../../lab/testing/round-trip.ts';
import { sampleCases } from '../../../../lab/testing/thorough.ts';
import { computeFrames, type Run } from '../../../../lab/timeline.ts';
import { outcomeOf } from '../../engine/connect.ts';
import { CIRCUMSTANCES_IDS } from '../../engine/table/circumstances.ts';
import { tableEngine } from '../../engine/table/engine.ts';
import { fullTable } from '../../engine/testing/full-table.ts';
import { scenarios } from '../../scenarios.ts';
import type { PlayFrame } from '../../told.ts';
import { packetsOf } from './packets.ts';

const scenarioOf = ({ scenario }: Run) => scenarios.find(({ id }) => id === scenario)!;

/** What the packets come to. */
function endOf(run: Run): string {
  const scenario = scenarioOf(run);
  const played = run.config ? withCustomConfig(scenario, run.config) : scenario;
  const { state } = computeFrames(played, run).at(-1)! as PlayFrame;
  const { path, learned } = outcomeOf(state.net, state.lastDrop);
  return `${path}${learned ? ' learned' : ''}`;
}

describe('the packets of a cell', () => {
  test.each(CIRCUMSTANCES_IDS)('%s: every cell’s link ends as the cell does', (circumstances) => {
    const { cells, seed } = fullTable(circumstances);
    for (const [key, cell] of Object.entries(cells)) {
      const { path, learned } = cell.outcome;
      const run = packetsOf(circumstances, cell, seed);
      expect(endOf(run), key).toBe(`${path}${learned ? ' learned' : ''}`);
    }
  });
  test('a guessed cell leads to a run that hits, too', () => {
    let state = fullTable('plain');
    while (tableEngine.refusalReason(state, { type: 'guessing' }) === null) {
      state = tableEngine.step(state, { type: 'guessing' }).state;
    }
    const guessed = Object.values(state.cells).filter(({ outcome }) => outcome.path === 'birthday');
    expect(guessed.length).toBeGreaterThan(0);
    for (const cell of sampleCases(guessed)) {
      const run = packetsOf('plain', cell, state.seed);
      const scenario = scenarioOf(run);
      expect(run.seed).toBe(scenario.seed);
      expect(computeFrames(scenario, run).some(scenario.labels.hit!)).toBe(true);
    }
  });
  test('a link holds the run', async () => {
    const { cells, seed } = fullTable('tcp');
    const run = packetsOf('tcp', cells['symmetric udp-blocked']!, seed);
    const text = encodeRun(run);
    expect(text.length).toBeLessThan(MAX_RUN_TEXT);
    expect(await roundTripRun(scenarioOf(run), run)).toEqual(run);
  });
});
