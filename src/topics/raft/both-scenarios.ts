import { type AnyScenario, createScriptedCourse, defineScenario } from '../../lab/engine.ts';
import { bothEngine } from './engine/both/engine.ts';
import type { BothAction } from './engine/both/types.ts';

const [A, B, C] = [0, 1, 2];
const stand = (server: number): BothAction => ({ type: 'stand', server });
const lead = (server: number): BothAction => ({ type: 'lead', server });
const answer = (server: number, term: number, from: number): BothAction => ({
  ...{ type: 'answer', server },
  ...{ term, from },
});
const take = (server: number, term: number, from: number): BothAction => ({
  ...{ type: 'take', server },
  ...{ term, from },
});

/** Figure 8 of Raft’s paper with three servers: the leader of term 3 copies an entry of term 1. */
const STORY: readonly BothAction[] = [
  ...[stand(A), answer(B, 1, A), lead(A)],
  ...[stand(B), answer(C, 2, B), lead(B), answer(A, 2, B)],
  ...[stand(A), answer(C, 3, A), lead(A), answer(B, 3, A), take(C, 3, A)],
  ...[{ type: 'crash', server: A } as const, stand(B), answer(C, 4, B), lead(B), take(C, 4, B)],
];

/** The frame after so many moves. */
const after = (moves: number) => (frame: { readonly index: number }) => frame.index === moves;

const labels = {
  written: after(3),
  'rival-writes': after(6),
  'leads-again': after(10),
  copied: after(12),
  crashed: after(13),
  answered: after(15),
  end: after(17),
};

const both = {
  course: createScriptedCourse(STORY),
  maxFrames: 60,
  labels,
  figures: ['Both'],
  poster: 'end',
};

export const bothScenarios: readonly AnyScenario[] = [
  defineScenario(bothEngine, {
    ...both,
    id: 'same-crash-twice',
    title: 'The same crash, twice',
    summary:
      'The same machines, messages and crash under Raft and under Paxos. One of the two boards loses b.',
    config: { servers: 3, terms: 4, ownEntry: false },
    opening: {
      from: 'copied',
      prompt:
        'On both boards b stands on two of three machines, and A, which leads, is about to crash. Will b be there afterwards?',
      buttonLabel: 'Let A crash',
    },
    next: { buttonLabel: 'Write an entry of its own', scenario: 'same-crash-own-entry', from: 9 },
  }),
  defineScenario(bothEngine, {
    ...both,
    id: 'same-crash-own-entry',
    title: 'The same crash, with an entry on top',
    summary: 'A leader of Raft begins with an entry of its own term. Then both boards keep b.',
    config: { servers: 3, terms: 4, ownEntry: true },
    opening: {
      from: 'copied',
      prompt:
        'In Raft, A has put an empty entry of its own term on top of b, and C has both. What does the crash do now?',
      buttonLabel: 'Let A crash again',
    },
  }),
];
