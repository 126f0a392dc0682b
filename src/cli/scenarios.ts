import { topics } from '#catalog/topics.ts';
import { BadInput, type CliCommand, parseIntegerOption } from '#core/command.ts';
import { type AnyScenario, findViolation, loadConfig } from '#core/engine.ts';
import { exploreAll } from '#core/search/explore.ts';
import { computeFrames, createMainRun, labelFrames } from '#core/timeline.ts';
import type { Topic } from '#core/topic.ts';

/** Finds a scenario and its topic by the scenario's ID; `null` if there is none. */
export function findScenario(
  id: string,
): { readonly topic: Topic; readonly scenario: AnyScenario } | null {
  for (const topic of topics) {
    const scenario = topic.scenarios.find((each) => each.id === id);
    if (scenario) return { topic, scenario };
  }
  return null;
}

function loadScenario(id = ''): Promise<AnyScenario> {
  const found = findScenario(id);
  if (found) return loadConfig(found.scenario);
  throw new BadInput(
    `There is no scenario ${JSON.stringify(id)}. Its id is a part of its address, as in /embed/paxos/any-vote/.`,
  );
}

const SCENARIO_ARGUMENT = { name: 'scenario', summary: 'the last part of its address' };

export const runCommand: CliCommand = {
  name: 'run',
  summary: 'Runs a scenario to its end, checks every frame, and prints the captions.',
  arguments: [SCENARIO_ARGUMENT],
  options: [{ flag: '--seed', value: 'n', summary: 'another seed than its own' }],
  async run(input) {
    const scenario = await loadScenario(input.arguments.scenario);
    const seed = parseIntegerOption(input, 'seed', scenario.seed, { min: 0, max: 2 ** 31 - 1 });
    const frames = computeFrames(scenario, createMainRun(scenario, seed));
    const broken = frames.flatMap(({ index, state }) => {
      const found = findViolation(scenario.engine, state);
      return found ? [{ frame: index, ...found }] : [];
    });
    const output = {
      scenario: scenario.id,
      seed,
      frames: frames.length,
      labels: labelFrames(scenario, frames),
      broken,
      captions: frames.map(({ state, events }) => scenario.engine.caption(state, events)),
    };
    const expected = scenario.expectedViolations ?? [];
    return { output, passed: broken.every(({ invariant }) => expected.includes(invariant)) };
  },
};

export const exploreCommand: CliCommand = {
  name: 'explore',
  summary: 'Searches the states that a scenario’s engine can reach, and checks each.',
  arguments: [SCENARIO_ARGUMENT],
  options: [
    { flag: '--states', value: 'n', summary: 'distinct states at most; 100000 if not given' },
    { flag: '--depth', value: 'n', summary: 'actions at most; no limit if not given' },
  ],
  async run(input, { now }) {
    const { id, engine, config, seed } = await loadScenario(input.arguments.scenario);
    const maxStates = parseIntegerOption(input, 'states', 100_000, { min: 1, max: 2_000_000 });
    const maxDepth = parseIntegerOption(input, 'depth', 10_000, { min: 1, max: 10_000 });
    const startTime = now();
    // The counts of a small piece are part of what it shows, so its search runs to the end.
    const continuesAfterViolation = findScenario(id)!.topic.id === 'pieces';
    const options = { maxStates, maxDepth, continuesAfterViolation };
    const { violation, ...found } = exploreAll(engine, config, seed, options);
    let state = engine.init(config, seed);
    const actions = violation?.actions.map((action) => {
      const description = engine.describe(state, action);
      state = engine.step(state, action).state;
      return description;
    });
    const milliseconds = Math.round(now() - startTime);
    const output = {
      scenario: id,
      ...found,
      violation: violation && { ...violation, actions },
      milliseconds,
    };
    return { output, passed: violation === null };
  },
};
