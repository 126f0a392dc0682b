import { type AnyScenario, createScriptedCourse, defineScenario } from '../../lab/engine.ts';
import { boardEngine } from './board-engine.ts';
import { board, change, commit, copy, lead, stand, vote, write } from './engine/boards.ts';

const four = { ...board([3, 2, 4], { members: 'single' }), servers: 4 };

const LED = [stand('A'), vote(1, 'A', 'B', 'C'), lead('A')].flat();

/** The frame after so many moves. */
const after = (moves: number) => (frame: { readonly index: number }) => frame.index === moves;

/** How a machine is taken out of the group while it runs. */
export const memberScenarios: readonly AnyScenario[] = [
  defineScenario(boardEngine, {
    id: 'each-drops-one',
    expectedViolations: ['kept'],
    title: 'Two leaders each drop one',
    summary:
      'One machine at a time, and still two groups that know nothing of each other: the known bug of 2015.',
    config: { ...four, broken: 'change-before-own-entry' },
    course: createScriptedCourse([
      ...[...LED, ...change('A', 'ABC')],
      ...[...stand('B'), ...vote(2, 'B', 'C', 'D'), ...lead('B'), ...change('B', 'ABD')],
      ...[...copy(2, 'B', 1, 'D'), ...commit('B', 1)],
      ...[...vote(2, 'B', 'A'), ...stand('A'), ...vote(3, 'A', 'C'), ...lead('A')],
      ...[...write('A'), ...copy(3, 'A', 2, 'C'), ...commit('A', 2)],
    ]),
    maxFrames: 80,
    labels: {
      'drops-d': after(5),
      'drops-c': after(10),
      saved: after(12),
      'two-groups': after(16),
      torn: after(19),
    },
    opening: {
      from: 'drops-d',
      prompt:
        'Four machines, and A has just dropped D. It has told nobody yet, when B becomes leader and drops C. One at a time is safe, isn’t it?',
      buttonLabel: 'Let B drop C',
    },
    next: { buttonLabel: 'Put the rule back', scenario: 'drop-by-the-rules', from: LED.length },
    figures: ['Members'],
    poster: 'torn',
  }),
  defineScenario(boardEngine, {
    id: 'drop-by-the-rules',
    title: 'Drop one by the rules',
    summary: 'A leads four machines and wants to drop D. Raft has something for it to do first.',
    config: four,
    course: createScriptedCourse(LED),
    maxFrames: 80,
    labels: { yours: after(LED.length) },
    opening: {
      from: 'yours',
      prompt: 'Every rule is on. A leads four machines, and wants to drop D.',
      buttonLabel: 'Go on',
    },
    figures: ['Members'],
    poster: 'yours',
  }),
  defineScenario(boardEngine, {
    id: 'joint-consensus',
    title: 'Joint consensus drops two',
    summary:
      'For a while both the old and the new members have to agree. So any number can change at once.',
    config: { ...board([1, 3, 3], { members: 'joint' }), servers: 4 },
    course: createScriptedCourse([
      ...[...LED, ...write('A'), ...copy(1, 'A', 1, 'B', 'C'), ...commit('A', 1)],
      ...[...change('A', 'AB'), ...copy(1, 'A', 2, 'B', 'C'), ...commit('A', 2)],
      ...[...change('A', 'AB'), ...copy(1, 'A', 3, 'B'), ...commit('A', 3)],
    ]),
    maxFrames: 80,
    labels: { saved: after(8), joint: after(9), agreed: after(12), left: after(15) },
    opening: {
      from: 'saved',
      prompt:
        'A wants to drop C and D at once. How do the old members and the new ones not get into each other’s way?',
      buttonLabel: 'Let both decide for a while',
    },
    next: { buttonLabel: 'See it go wrong', scenario: 'each-drops-one', from: 5 },
    figures: ['Members'],
    poster: 'left',
  }),
];
