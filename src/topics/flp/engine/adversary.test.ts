import { describe, expect, test } from 'vitest';
import { scaleRuns } from '#core/testing/thorough.ts';
import { playStage } from './adversary.ts';
import { type Analysis, analyse, listBivalentRoots } from './analysis.ts';
import {
  applyEvent,
  createInitialConfiguration,
  type ExactConfiguration,
  locateInGraph,
} from './exact-configuration.ts';
import { buildGraph } from './graph.ts';
import { majorityRounds, type RoundsOptions } from './protocols/majority-rounds.ts';
import { twoPhaseCommit } from './protocols/two-phase-commit.ts';
import { runAdversary } from './testing/adversary.ts';
import { BOTH } from './valency.ts';

const analyseRounds = (options: RoundsOptions): Analysis =>
  analyse(buildGraph(majorityRounds(options)));

describe('the adversary', () => {
  test.each([
    { tie: 'one', lead: 2, inputs: [0, 0, 1] },
    { tie: 'one', lead: 3, inputs: [0, 1, 0] },
    { tie: 'coin', lead: 2, inputs: [1, 0, 1] },
  ] as const)('keeps $tie bivalent from $inputs in every stage', ({ tie, lead, inputs }) => {
    const analysis = analyseRounds({ tie, lead });
    const { graph, reachable } = analysis;
    const { protocol } = graph.system;
    let before = createInitialConfiguration(protocol, inputs);
    let stages = 0;
    for (const { p, message, events, configuration } of runAdversary(analysis, before)) {
      expect(p).toBe(stages % 3);
      expect(message).toBe(getOldestMessage(before, p));
      const isDueEvent = events.map((event) => event.p === p && event.message === message);
      expect(isDueEvent.indexOf(true)).toBe(events.length - 1);
      before = events.reduce((at, event) => applyEvent(protocol, at, event), before);
      expect(before).toEqual(configuration);
      expect(reachable[locateInGraph(graph, configuration).node]).toBe(BOTH);
      expect(configuration.localStates.every(({ output }) => output === null)).toBe(true);
      expect(configuration.buffer.length).toBeLessThan(20);
      stages += 1;
      if (stages === scaleRuns(10_000)) break;
    }
    expect(stages).toBe(scaleRuns(10_000));
    expect(locateInGraph(graph, before).rounds).toBeGreaterThan(scaleRuns(800));
  });

  test('succeeds from every bivalent start with another queue order', () => {
    const analysis = analyseRounds({ tie: 'one' });
    for (const { inputs } of listBivalentRoots(analysis)) {
      const game = runAdversary(
        analysis,
        createInitialConfiguration(analysis.graph.system.protocol, inputs),
        [2, 0, 1],
      );
      for (let stage = 0; stage < 300; stage += 1) expect(game.next().done).toBe(false);
    }
  });

  test('fails at the coordinator of two-phase commit', () => {
    const analysis = analyse(buildGraph(twoPhaseCommit(3, true)));
    const game = runAdversary(
      analysis,
      createInitialConfiguration(analysis.graph.system.protocol, [1, 1, 1]),
    );
    let turn = game.next();
    while (!turn.done) turn = game.next();
    expect(turn.value).toBe(0);
  });

  test('throws at a univalent configuration', () => {
    const analysis = analyseRounds({ tie: 'one' });
    const univalent = createInitialConfiguration(analysis.graph.system.protocol, [1, 1, 1]);
    expect(() => playStage(analysis, univalent, 0)).toThrow(RangeError);
  });
});

const getOldestMessage = ({ buffer }: ExactConfiguration, p: number): string | null =>
  buffer.find(({ to }) => to === p)?.message ?? null;
