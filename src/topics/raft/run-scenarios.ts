import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import {
  areEqual,
  momentOf,
  type SteppedRun,
  type SteppedState,
  steppedEngine,
} from './engine/etcd/stepping.ts';

const shape = {
  course: ({ run, at }: SteppedState) =>
    at + 1 < run.moments.length ? ({ type: 'next' } as const) : null,
  maxFrames: 4_000,
  figures: ['Runs'],
};

/** What a reader has dropped on the page. No link can hold it. */
export const ownRun = (run: SteppedRun): AnyScenario =>
  defineScenario(steppedEngine, {
    ...shape,
    id: 'local',
    title: `${run.name}, yours`,
    summary: 'A recorded run from your own machine.',
    config: run,
    poster: 0,
  });

export const runScenarios: readonly AnyScenario[] = [
  defineScenario(steppedEngine, {
    ...shape,
    id: 'seven-logs',
    title: 'Seven logs that become one',
    summary:
      'Figure 7 of the Raft paper, message by message: a new leader makes six other logs equal to its own.',
    load: async () => (await import('./engine/etcd/figure-seven.ts')).figureSeven(),
    labels: {
      start: ({ index }) => index === 0,
      refuses: ({ state }) => {
        const { refused, taken } = momentOf(state);
        return refused && taken?.type === 'MsgApp';
      },
      leads: ({ events: [event] }) => event?.kind === 'leads',
      committed: ({ state }) => momentOf(state).words.includes('so it is committed'),
      equal: ({ state }) => areEqual(momentOf(state)),
    },
    opening: {
      from: 'leads',
      prompt:
        'S1 leads, and seven machines have seven different logs. How does it make them equal?',
      buttonLabel: 'Make them equal',
    },
    poster: 'equal',
  }),
];
