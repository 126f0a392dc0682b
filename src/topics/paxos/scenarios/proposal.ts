import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { getNextVoter, leaderEngine } from '../engine/leader/engine.ts';
import type { Position } from '../engine/leader/position.ts';
import { checkAgreement } from '../engine/spec/invariants.ts';
import { valueName } from '../engine/spec/names.ts';
import { NONE } from '../engine/spec/types.ts';

interface ProposalSpec extends Pick<AnyScenario, 'id' | 'title' | 'summary'> {
  readonly position: Position;
  /** Value that the main line proposes. */
  readonly unsafeValue: number;
}

const [GREEN, BLUE, RED] = [0, 1, 2];

const defineProposal = ({ position, unsafeValue, ...metadata }: ProposalSpec): AnyScenario =>
  defineScenario(leaderEngine, {
    ...metadata,
    config: position,
    course(state) {
      if (state.triedValues.length === 0) return { type: 'choose', value: unsafeValue };
      const member = getNextVoter(state);
      return member === null ? null : { type: 'vote', member };
    },
    maxFrames: 20,
    opening: {
      prompt: 'You are R3, and two have answered you. Which colour do you propose?',
      buttonLabel: `Try ${valueName(unsafeValue)}`,
    },
    phases: { propose: 0, vote: 1 },
    labels: { 'two-winners': ({ state }) => checkAgreement(state.spec) !== null },
    expectedViolations: ['agreement'],
    figures: ['Proposal'],
    isVariant: true,
    poster: 0,
  });

/** Positions of `leaderEngine` for the article. The course casts the votes after any proposal. */
export const proposalScenarios: readonly AnyScenario[] = [
  defineProposal({
    id: 'three-reports',
    title: 'You lead: three votes, three colours',
    summary: 'A leader knows of one vote for each colour, and has to propose one of them.',
    position: [
      [3, 0, BLUE],
      [1, 2, RED],
      [4, 1, GREEN],
    ],
    unsafeValue: BLUE,
  }),
  defineProposal({
    id: 'two-against-one',
    title: 'You lead: two votes against one',
    summary: 'A leader knows of two votes for red and one for green, and has to propose a colour.',
    position: [
      [3, 0, RED],
      [0, 0, RED],
      [2, 1, GREEN],
    ],
    unsafeValue: RED,
  }),
  defineProposal({
    id: 'single-report',
    title: 'You lead: one old vote',
    summary:
      'A leader knows of a single vote from the first ballot, and would like another colour.',
    position: [
      [3, NONE, NONE],
      [1, NONE, NONE],
      [4, 0, BLUE],
    ],
    unsafeValue: GREEN,
  }),
];
