import { describe, expect, test } from 'vitest';
import { seedRandom } from '#core/random.ts';
import { thoroughOnly } from '#core/testing/thorough.ts';
import { type Analysis, analyse } from '../engine/analysis.ts';
import { classifyProtocol } from '../engine/classify.ts';
import { applyEvent, createInitialConfiguration } from '../engine/exact-configuration.ts';
import { buildGraph } from '../engine/graph.ts';
import type { Measurement } from '../engine/race/engine.ts';
import { endlessPaxos } from '../engine/race/testing/endless-paxos.ts';
import { measureSchedule } from '../engine/race/testing/measure.ts';
import {
  scheduleAdversarially,
  scheduleOldestFirst,
  scheduleRandomly,
  scheduleWithDeadlines,
} from '../engine/race/testing/schedulers.ts';

const INPUTS = [1, 0, 0] as const;
const protocol = endlessPaxos(3);
const start = createInitialConfiguration(protocol, INPUTS);
const MAX_STEPS = 10_000;

describe('Paxos with unbounded ballots', () => {
  test.each([1, ...thoroughOnly(2)])(
    'blocks on no single process, with a lead of %i ballots',
    (ahead) => {
      const { counts } = classifyProtocol(endlessPaxos(3, ahead));
      expect(counts).toMatchObject({ conflicted: 0, blocked: 0, open: 0, critical: 0, hooks: 0 });
      expect(counts.lemma3.fails).toBe(0);
      expect(counts.lemma3.holds).toBeGreaterThan(1_000);
      expect(counts.stuckIfStops).toEqual([0, 0, 0]);
      // The protocol is symmetric in 0 and 1.
      expect(counts.zero).toBe(counts.one);
    },
  );

  test('keeps agreement in random runs without the quotient', () => {
    for (let seed = 1; seed <= 300; seed += 1) {
      let configuration = start;
      let steps = 0;
      let maxDecided = 0;
      for (const event of scheduleRandomly(protocol, start, seedRandom(seed))) {
        configuration = applyEvent(protocol, configuration, event);
        const decided = new Set(configuration.localStates.flatMap(({ output }) => output ?? []));
        maxDecided = Math.max(maxDecided, decided.size);
        steps += 1;
        if (steps === 400) break;
      }
      expect(maxDecided, `seed ${seed}`).toBeLessThan(2);
    }
  });
});

describe('the scheduler comparison', () => {
  const analysis: Analysis = analyse(buildGraph(protocol, { inputs: [INPUTS] }));

  test('the adversary’s run is fair and undecided for 10,000 steps', () => {
    let configuration = start;
    let steps = 0;
    const lastSteps = [0, 0, 0];
    let [longestWait, hasDecided] = [0, false];
    for (const event of scheduleAdversarially(analysis, start)) {
      configuration = applyEvent(protocol, configuration, event);
      steps += 1;
      hasDecided ||= configuration.localStates.some(({ output }) => output !== null);
      lastSteps[event.p] = steps;
      longestWait = Math.max(longestWait, steps - Math.min(...lastSteps));
      if (steps === MAX_STEPS) break;
    }
    expect(steps).toBe(MAX_STEPS);
    expect(hasDecided).toBe(false);
    expect(longestWait).toBeLessThan(12);
    expect(configuration.buffer.length).toBeLessThan(12);
  });

  test('the recorded measurements match each scheduler', async () => {
    const marks = [3, 6];
    const final = [MAX_STEPS];
    const random = Array.from({ length: 1_000 }, (_, i) => seedRandom(i + 1))
      .map((seed) => ({
        seed,
        steps: measureSchedule(protocol, start, scheduleRandomly(protocol, start, seed), final)[0]!
          .steps,
      }))
      .toSorted((a, b) => a.steps - b.steps);
    // The median run.
    const { seed } = random[499]!;
    const schedules = {
      oldest: () => scheduleOldestFirst(protocol, start),
      random: () => scheduleRandomly(protocol, start, seed),
      deadlines: () => scheduleWithDeadlines(protocol, start),
      adversary: () => scheduleAdversarially(analysis, start),
    };
    const ends = Object.values(schedules).map(
      (createSchedule) => measureSchedule(protocol, start, createSchedule(), final)[0]!,
    );
    marks.push(...ends.map(({ steps }) => steps), 100, 1_000);
    const all = [...new Set(marks)].toSorted((a, b) => a - b);
    const networks: Record<string, readonly Measurement[]> = {};
    for (const [name, createSchedule] of Object.entries(schedules)) {
      networks[name] = measureSchedule(protocol, start, createSchedule(), all);
    }
    // The article quotes these numbers.
    expect(networks.oldest!.at(-1)).toMatchObject({ steps: 10 });
    expect(networks.random!.at(-1)).toMatchObject({ steps: 26 });
    expect(random.at(-1)!.steps).toBe(247);
    expect(networks.deadlines!.at(-1)).toMatchObject({ steps: 15 });
    expect(networks.adversary!.at(-1)).toEqual({ steps: MAX_STEPS, value: null, wait: 7 });
    await expect(`${JSON.stringify({ marks: all, networks }, null, 1)}\n`).toMatchFileSnapshot(
      '../compared/race.json',
    );
  });
});
