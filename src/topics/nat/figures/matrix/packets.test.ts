import { describe, expect, test } from 'vitest';
import { withCustomConfig } from '#core/engine.ts';
import { encodeRun, MAX_RUN_TEXT } from '#core/link.ts';
import { roundTripRun } from '#core/testing/round-trip.ts';
import { sampleCases } from '#core/testing/thorough.ts';
import { computeFrames, type Run } from '#core/timeline.ts';
import { getOutcome } from '../../engine/connect.ts';
import { matrixEngine } from '../../engine/matrix/engine.ts';
import { MATRIX_VARIANT_IDS } from '../../engine/matrix/variants.ts';
import { getFullMatrix } from '../../engine/testing/full-matrix.ts';
import { scenarios } from '../../scenarios/index.ts';
import type { TraversalFrame } from '../../scenarios/peer.ts';
import { createCellRun } from './packets.ts';

const scenarioOf = ({ scenario }: Run) => scenarios.find(({ id }) => id === scenario)!;

function getFinalPath(run: Run): string {
  const scenario = scenarioOf(run);
  const played = run.config ? withCustomConfig(scenario, run.config) : scenario;
  const { state } = computeFrames(played, run).at(-1)! as TraversalFrame;
  const { path, learned } = getOutcome(state.net, state.lastDrop);
  return `${path}${learned ? ' learned' : ''}`;
}

describe('the packets of a cell', () => {
  test.each(MATRIX_VARIANT_IDS)('%s: every cell’s link ends as the cell does', (circumstances) => {
    const { cells, seed } = getFullMatrix(circumstances);
    for (const [key, cell] of Object.entries(cells)) {
      const { path, learned } = cell.outcome;
      const run = createCellRun(circumstances, cell, seed);
      expect(getFinalPath(run), key).toBe(`${path}${learned ? ' learned' : ''}`);
    }
  });
  test('a guessed cell leads to a run that hits, too', () => {
    let state = getFullMatrix('plain');
    while (matrixEngine.refusalReason(state, { type: 'guessing' }) === null) {
      state = matrixEngine.step(state, { type: 'guessing' }).state;
    }
    const guessed = Object.values(state.cells).filter(({ outcome }) => outcome.path === 'birthday');
    expect(guessed.length).toBeGreaterThan(0);
    for (const cell of sampleCases(guessed)) {
      const run = createCellRun('plain', cell, state.seed);
      const scenario = scenarioOf(run);
      expect(run.seed).toBe(scenario.seed);
      expect(computeFrames(scenario, run).some(scenario.labels.hit!)).toBe(true);
    }
  });
  test('a link holds the run', async () => {
    const { cells, seed } = getFullMatrix('tcp');
    const run = createCellRun('tcp', cells['symmetric udp-blocked']!, seed);
    const text = encodeRun(run);
    expect(text.length).toBeLessThan(MAX_RUN_TEXT);
    expect(await roundTripRun(scenarioOf(run), run)).toEqual(run);
  });
});
