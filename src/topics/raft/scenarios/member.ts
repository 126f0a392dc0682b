import { type AnyScenario, createScriptedCourse, defineScenario } from '#core/engine.ts';
import { boardEngine } from '../engine/board/board-engine.ts';
import {
  becomeLeader,
  campaign,
  changeMembers,
  commit,
  createRaftConfig,
  replicate,
  vote,
  write,
} from '../engine/builders.ts';

const fourServers = { ...createRaftConfig([3, 2, 4], { members: 'single' }), servers: 4 };

const ELECT_A = [campaign('A'), vote(1, 'A', 'B', 'C'), becomeLeader('A')].flat();

/** Creates a predicate for the frame after `moves` actions. */
const atFrame = (moves: number) => (frame: { readonly index: number }) => frame.index === moves;

/** Scenarios on membership changes. */
export const memberScenarios: readonly AnyScenario[] = [
  defineScenario(boardEngine, {
    id: 'each-drops-one',
    expectedViolations: ['kept'],
    title: 'Two leaders each drop one',
    summary:
      'One machine at a time, and still two groups that know nothing of each other: the known bug of 2015.',
    config: { ...fourServers, broken: 'change-before-own-entry' },
    course: createScriptedCourse([
      ...[...ELECT_A, ...changeMembers('A', 'ABC')],
      ...[
        ...campaign('B'),
        ...vote(2, 'B', 'C', 'D'),
        ...becomeLeader('B'),
        ...changeMembers('B', 'ABD'),
      ],
      ...[...replicate(2, 'B', 1, 'D'), ...commit('B', 1)],
      ...[...vote(2, 'B', 'A'), ...campaign('A'), ...vote(3, 'A', 'C'), ...becomeLeader('A')],
      ...[...write('A'), ...replicate(3, 'A', 2, 'C'), ...commit('A', 2)],
    ]),
    maxFrames: 80,
    phases: { election: 0, 'drop D': 'drops-d', 'drop C': 'drops-c', 'two groups': 'two-groups' },
    labels: {
      'drops-d': atFrame(5),
      'drops-c': atFrame(10),
      saved: atFrame(12),
      'two-groups': atFrame(16),
      torn: atFrame(19),
    },
    opening: {
      from: 'drops-d',
      prompt:
        'Four machines, and A has just dropped D. It has told nobody yet, when B becomes leader and drops C. One at a time is safe, isn’t it?',
      buttonLabel: 'Let B drop C',
    },
    next: { buttonLabel: 'Put the rule back', scenario: 'drop-by-the-rules', from: ELECT_A.length },
    figures: ['Members'],
    poster: 'torn',
  }),
  defineScenario(boardEngine, {
    id: 'drop-by-the-rules',
    title: 'Drop one by the rules',
    summary: 'A leads four machines and wants to drop D. Raft has something for it to do first.',
    config: fourServers,
    course: createScriptedCourse(ELECT_A),
    maxFrames: 80,
    labels: { yours: atFrame(ELECT_A.length) },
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
    config: { ...createRaftConfig([1, 3, 3], { members: 'joint' }), servers: 4 },
    course: createScriptedCourse([
      ...[...ELECT_A, ...write('A'), ...replicate(1, 'A', 1, 'B', 'C'), ...commit('A', 1)],
      ...[...changeMembers('A', 'AB'), ...replicate(1, 'A', 2, 'B', 'C'), ...commit('A', 2)],
      ...[...changeMembers('A', 'AB'), ...replicate(1, 'A', 3, 'B'), ...commit('A', 3)],
    ]),
    maxFrames: 80,
    labels: { saved: atFrame(8), joint: atFrame(9), agreed: atFrame(12), left: atFrame(15) },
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
