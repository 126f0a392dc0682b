import { type AnyScenario, createScriptedCourse, defineScenario } from '../../lab/engine.ts';
import { boardEngine } from './board-engine.ts';
import { board, commit, copy, lead, stand, vote, write } from './engine/boards.ts';
import type { BrokenRule, RaftAction, RaftConfig } from './engine/types.ts';

/** What a board asks at the end of a run; each answer is played, the wrong one too. */
export interface Question {
  readonly asks: string;
  readonly answers: readonly { readonly press: string; readonly scenario: string }[];
}

interface Run {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly moves: readonly RaftAction[];
}

interface Told {
  readonly figure: string;
  readonly config: RaftConfig;
  readonly asked: Run & {
    readonly says: string;
    readonly press: string;
    /** How many moves have been made when the figure opens. */
    readonly from: number;
  };
  readonly right: Run;
  readonly wrong: Run & { readonly broken: BrokenRule };
}

/** The run up to the question, and how it goes on by the rule and without it. */
function asking({ figure, config, asked, right, wrong }: Told): readonly AnyScenario[] {
  const at = asked.moves.length;
  const run = (
    { moves, ...told }: Run,
    broken: BrokenRule | null,
    more: Partial<Pick<AnyScenario, 'opening' | 'next' | 'compareWith' | 'expectedViolations'>>,
  ) =>
    defineScenario(boardEngine, {
      ...told,
      ...more,
      config: { ...config, broken },
      course: createScriptedCourse(moves),
      maxFrames: 60,
      labels: {
        asked: ({ index }) => index === at,
        end: ({ index }) => index === moves.length,
      },
      figures: [figure],
      poster: 'end',
    });
  const { says, press, from, ...question } = asked;
  const { broken, ...harm } = wrong;
  const opening = { from, prompt: says, buttonLabel: 'See what happens' };
  const longer = (more: Run) => ({ ...more, moves: [...asked.moves, ...more.moves] });
  return [
    run(question, null, { opening: { from, prompt: says, buttonLabel: press } }),
    run(longer(harm), broken, {
      expectedViolations: ['kept'],
      opening,
      next: { buttonLabel: 'Play it by the rule', scenario: right.id, from: at },
      compareWith: right.id,
    }),
    run(longer(right), null, {
      opening,
      next: { buttonLabel: 'Play the other answer', scenario: wrong.id, from: at },
      compareWith: wrong.id,
    }),
  ];
}

export const voteScenarios = asking({
  figure: 'Vote',
  config: board([3, 3, 5], { restarts: true }),
  asked: {
    id: 'who-may-lead',
    title: 'Who may lead?',
    summary: 'One candidate has the longer log, the other the newer entry. Whom does B vote for?',
    moves: [
      ...[stand('A'), vote(1, 'A', 'B'), lead('A'), write('A', 'A', 'A')],
      ...[stand('C', 'C'), vote(2, 'C', 'B', 'A'), lead('C'), write('C')],
      ...[copy(2, 'C', 1, 'B'), commit('C', 1), write('C')],
      [{ type: 'restart', server: 2 } as const],
      ...[stand('C'), stand('A')],
    ].flat(),
    says: 'A has three old entries. C has two that are newer, and the first of them, r, is on B as well and saved. C has just restarted, so there is no leader.',
    press: 'Let A and C ask for votes',
    from: 16,
  },
  wrong: {
    id: 'longer-log-wins',
    title: 'B votes for the longer log',
    summary: 'A wins with three old entries, and writes them over one that is saved.',
    broken: 'longest-log-wins',
    moves: [vote(3, 'A', 'B'), lead('A'), copy(3, 'A', 3, 'B', 'C')].flat(),
  },
  right: {
    id: 'newer-entry-wins',
    title: 'B votes for the newer entry',
    summary: 'C leads again, and what was saved is still there.',
    moves: [vote(3, 'A', 'B'), vote(3, 'C', 'B'), lead('C'), copy(3, 'C', 2, 'A', 'B')].flat(),
  },
});

export const cutScenarios = asking({
  figure: 'Cut',
  config: board([3, 2, 2], { restarts: true }),
  asked: {
    id: 'cut-or-keep',
    title: 'Cut or keep?',
    summary: 'A leader sends its first entry to a machine that has two. What becomes of the other?',
    moves: [
      ...[stand('A'), vote(1, 'A', 'B'), lead('A'), write('A', 'A')],
      ...[copy(1, 'A', 2, 'B'), commit('A', 2), [{ type: 'restart', server: 0 } as const]],
      ...[stand('A'), vote(2, 'A', 'C'), lead('A')],
    ].flat(),
    says: 'b and c are on two machines, and saved. A, which leads, restarts. It will be elected again and send its log anew, beginning with b.',
    press: 'Elect A again',
    from: 8,
  },
  wrong: {
    id: 'cut-every-time',
    title: 'B cuts what A did not send',
    summary: 'B drops a saved entry, and the next leader has never heard of it.',
    broken: 'cut-every-time',
    moves: [
      ...[copy(2, 'A', 1, 'B'), stand('B'), vote(3, 'B', 'C'), lead('B')],
      ...[copy(3, 'B', 1, 'A')],
    ].flat(),
  },
  right: {
    id: 'cut-where-it-differs',
    title: 'B keeps what does not differ',
    summary: 'B compares the entry that came, finds it the same, and leaves the rest alone.',
    moves: [copy(2, 'A', 1, 'B'), copy(2, 'A', 2, 'B', 'C')].flat(),
  },
});

/** By the scenario that ends with it. */
export const QUESTIONS: Readonly<Record<string, Question>> = {
  'who-may-lead': {
    asks: 'Both ask B. Whom does it vote for?',
    answers: [
      { press: 'A, whose log is longer', scenario: 'longer-log-wins' },
      { press: 'C, whose entry is newer', scenario: 'newer-entry-wins' },
    ],
  },
  'cut-or-keep': {
    asks: 'A sends b alone. What does B do with its c?',
    answers: [
      { press: 'Cut it: A did not send it', scenario: 'cut-every-time' },
      { press: 'Keep it', scenario: 'cut-where-it-differs' },
    ],
  },
};
