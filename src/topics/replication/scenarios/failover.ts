import { getLostIds } from '../engine/state.ts';
import { act, type ClusterScenario, defineClusterScenario, follow, ship, write } from './define.ts';

const CHOICES = ['No, its commits wait forever', 'Yes, it can still commit'] as const;

export const failoverScenarios: readonly ClusterScenario[] = [
  defineClusterScenario({
    id: 'async-failover',
    title: 'Asynchronous replication',
    summary:
      'The primary commits three writes and crashes. The promoted standby has received only two.',
    config: {},
    script: (level) => [
      ...[write('A', level), ship('B'), ship('C'), write('A', level), ship('B'), write('A', level)],
      ...[act('crash', 'A'), act('promote', 'B'), follow('C', 'B')],
    ],
    frames: { committed: 1, replicated: 3, lagging: 6, crashed: 7, lost: 8, end: 9 },
    phases: { 'three writes': 0, failover: 'crashed' },
    expectedViolations: ['noLostWrite'],
    opening: {
      from: 'lagging',
      prompt:
        'The primary has committed three writes without waiting for a standby. How many survive a failover?',
      buttonLabel: 'Crash the primary',
    },
    poster: 'lagging',
  }),
  defineClusterScenario({
    id: 'wrong-standby',
    title: 'Promoting the wrong standby',
    summary: 'A commit waits for one of two standbys, and the failover promotes the other one.',
    config: { count: 1 },
    script: (level) => [
      ...[write('A', level), ship('B', 'disk'), act('crash', 'A'), act('promote', 'C')],
      ...[follow('B', 'C'), act('rewind', 'B')],
    ],
    frames: { committed: 2, crashed: 3, lost: 4, diverged: 5, erased: 6 },
    phases: { commit: 0, failover: 'crashed' },
    expectedViolations: ['noLostWrite'],
    opening: {
      from: 'crashed',
      prompt:
        'The commit of write #1 waited for one of two standbys. Which standby should replace the crashed primary?',
      buttonLabel: 'Try standby C',
    },
    next: { buttonLabel: 'Compare the logs first', scenario: 'right-standby', from: 3 },
    poster: 'crashed',
  }),
  defineClusterScenario({
    id: 'right-standby',
    title: 'Comparing both standbys',
    summary:
      'The failover compares the logs of both standbys, and promotes the one with the committed write.',
    config: { count: 1, promotes: 'both' },
    script: (level) => [
      write('A', level),
      ship('B', 'disk'),
      act('crash', 'A'),
      act('promote', 'B'),
      follow('C', 'B'),
    ],
    frames: { crashed: 3, promoted: 4, end: 5 },
    phases: { commit: 0, failover: 'crashed' },
    poster: 'promoted',
  }),
  defineClusterScenario({
    id: 'two-primaries',
    title: 'Split brain',
    summary:
      'A standby is promoted while the old primary is still running, and both accept writes.',
    config: { count: 1 },
    script: (level) => [
      ...[write('A', level), ship('B'), ship('C'), act('cut', 'B'), act('promote', 'B')],
      ...[write('A', level), ship('C'), write('B', level), follow('C', 'B')],
      ...[act('rewind', 'C'), act('rewind', 'A')],
    ],
    frames: { disconnected: 4, promoted: 5, committed: 7, forked: 8, diverged: 9, end: 11 },
    phases: { 'one primary': 0, 'two primaries': 'promoted', rewind: 'diverged' },
    expectedViolations: ['noLostWrite'],
    questions: {
      commit: {
        text: 'B is the new primary, and every commit must wait for one standby. Can the old primary A commit another write?',
        at: 'promoted',
        reveal: 'committed',
        choices: () => CHOICES,
        answer: ({ state }) => CHOICES[getLostIds(state).length]!,
      },
    },
    opening: {
      from: 'promoted',
      prompt: 'Standby B has been promoted, but the old primary A is still running.',
      buttonLabel: 'Write to both primaries',
    },
    next: { buttonLabel: 'Fence the old primary', scenario: 'fenced-primary', from: 4 },
    poster: 'forked',
  }),
  defineClusterScenario({
    id: 'fenced-primary',
    title: 'Fencing the old primary',
    summary:
      'Both standbys are disconnected before the promotion, so the old primary cannot commit.',
    config: { count: 1, promotes: 'both', fences: true },
    script: (level) => [
      ...[
        write('A', level),
        ship('B'),
        ship('C'),
        act('cut', 'B'),
        act('cut', 'C'),
        act('promote', 'B'),
      ],
      ...[write('A', level), follow('C', 'B'), write('B', level), ship('C'), act('rewind', 'A')],
    ],
    frames: { fenced: 5, promoted: 6, waiting: 7, end: 11 },
    phases: { 'one primary': 0, failover: 'fenced' },
    poster: 'waiting',
  }),
];
