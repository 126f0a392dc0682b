import {
  type AnyScenario,
  createScriptedCourse,
  defineScenario,
  type Frame,
} from '../../lab/engine.ts';
import {
  type PollAction,
  type PollConfig,
  type PollEvent,
  type PollState,
  pollEngine,
} from './engine/poll/poll.ts';

const FIVE: PollConfig = { members: 5, values: 3 };
const [GREEN, BLUE, RED] = [0, 1, 2] as const;

const cast = (member: number, value: number): PollAction => ({ type: 'cast', member, value });
const first =
  (kind: PollEvent['kind']) =>
  ({ events }: Frame<PollState, PollAction, PollEvent>) =>
    events.some((e) => e.kind === kind);

const POLL = { config: FIVE, maxFrames: 12, figures: ['Poll'] };

export const pollScenarios: readonly AnyScenario[] = [
  defineScenario(pollEngine, {
    ...POLL,
    course: createScriptedCourse([
      cast(0, RED),
      cast(1, BLUE),
      cast(2, RED),
      cast(3, BLUE),
      cast(4, GREEN),
    ]),
    id: 'split-vote',
    title: 'A split vote',
    summary: 'Five members vote as they like, and after the last vote no colour can win any more.',
    labels: { even: ({ index }) => index === 4, stuck: first('stuck') },
    poster: 'stuck',
  }),
  defineScenario(pollEngine, {
    ...POLL,
    course: createScriptedCourse([cast(0, RED), cast(1, BLUE), cast(2, RED), cast(3, RED)]),
    id: 'majority-vote',
    title: 'Three of five',
    summary: 'Red has three votes, and R4’s is not waited for.',
    labels: { decided: first('decide') },
    isVariant: true,
    poster: 'decided',
  }),
];
