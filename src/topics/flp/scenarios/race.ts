import { defineScenario } from '#core/engine.ts';
import measured from '../compared/race.json' with { type: 'json' };
import { getMeasurement, type RaceConfig, raceEngine } from '../engine/race/engine.ts';

export const raceScenario = defineScenario(raceEngine, {
  id: 'paxos-race',
  title: 'Paxos on four networks',
  summary: 'Three networks let Paxos decide within some steps, and one never does.',
  config: measured as unknown as RaceConfig,
  course: ({ config, checkpointsPassed }) =>
    checkpointsPassed < config.marks.length ? { type: 'on' } : null,
  maxFrames: 20,
  phases: { 'steps until a decision': 0 },
  labels: {
    start: ({ index }) => index === 0,
    'oldest-first': ({ state }) => getMeasurement(state, 'oldest').value !== null,
    deadlines: ({ state }) => getMeasurement(state, 'deadlines').value !== null,
    random: ({ state }) => getMeasurement(state, 'random').value !== null,
    endless: ({ state }) => getMeasurement(state, 'adversary').steps === 10_000,
  },
  opening: {
    from: 'start',
    prompt:
      'Four networks carry the messages of the same three machines, which run Paxos. Which of them can keep it from deciding?',
    buttonLabel: 'Let them run',
  },
  figures: ['Race'],
  poster: 'endless',
});
