import { expect, test } from 'vitest';
import { findLinkObstacle } from '#core/link-check.ts';
import { roundTripRun } from '#core/testing/round-trip.ts';
import { createMainRun } from '#core/timeline.ts';
import { createPastedMessageScenario, inspectorScenarios } from './inspector.ts';

test.each(['000100002112a442000102030405060708090a0b', 'ff'.repeat(20)])(
  'the pasted message %s survives its link',
  async (message) => {
    const run = createMainRun(createPastedMessageScenario(message));
    expect(findLinkObstacle(run, inspectorScenarios)).toBeNull();
    const { config } = await roundTripRun(inspectorScenarios[0]!, run);
    expect(config).toEqual({ message, password: null });
  },
);
