import {
  act,
  type ClusterScenario,
  defineClusterScenario,
  follow,
  read,
  ship,
  write,
} from './define.ts';

export const readScenarios: readonly ClusterScenario[] = [
  defineClusterScenario({
    id: 'replication-lag',
    title: 'Replication lag',
    summary:
      'Reads from lagging standbys miss a committed write, unless they carry its log position as a token.',
    config: {},
    script: (level) => [
      ...[write('A', level), read('B'), ship('B'), read('B'), read('C')],
      ...[
        read('C', 'token'),
        ship('C', 'disk'),
        read('C', 'token'),
        act('apply', 'C'),
        read('C', 'token'),
      ],
    ],
    frames: { committed: 1, stale: 2, fresh: 4, backwards: 5, behind: 6, unapplied: 8, end: 10 },
    phases: { 'plain reads': 0, 'reads with a token': 'behind' },
    expectedViolations: ['readYourWrites'],
    opening: {
      from: 'committed',
      prompt:
        'The client has committed write #1 on the primary. Its next reads go to the standbys.',
      buttonLabel: 'Read three times',
    },
    figures: ['Reads', 'Simulator'],
    poster: 'backwards',
  }),
  defineClusterScenario({
    id: 'majority-read',
    title: 'Majority reads in MongoDB',
    summary:
      'A local read returns a write that is later rolled back. A majority read does not return that write.',
    config: { system: 'mongodb', count: 1, level: 'local', promotes: 'both', fences: true },
    script: (level) => [
      ...[write('A', level), ship('B'), write('A', level), read('A'), read('A', 'majority')],
      ...[act('crash', 'A'), act('promote', 'B'), follow('C', 'B'), read('B', 'majority')],
      ...[act('rewind', 'A'), read('A')],
    ],
    frames: { written: 3, local: 4, majority: 5, promoted: 7, 'rolled-back': 10, end: 11 },
    phases: { writes: 0, reads: 'local', failover: 'promoted' },
    expectedViolations: ['readYourWrites', 'noLostWrite'],
    opening: {
      from: 'written',
      prompt:
        'Write #1 is on two of three nodes, but write #2 is only on the primary. What does a read return?',
      buttonLabel: 'Read twice',
    },
    figures: ['Reads', 'Simulator'],
    poster: 'majority',
  }),
  defineClusterScenario({
    id: 'cancelled-commit',
    title: 'A cancelled synchronous commit',
    summary:
      'PostgreSQL reports success for a cancelled commit and shows its row, although no standby has it.',
    config: { count: 1, promotes: 'both', fences: true },
    script: (level) => [
      ...[
        act('cut', 'B'),
        act('cut', 'C'),
        write('A', level),
        read('A'),
        { type: 'cancel', write: 'a' } as const,
      ],
      ...[read('A'), act('crash', 'A'), act('promote', 'B'), read('B')],
    ],
    frames: { hidden: 4, cancelled: 5, visible: 6, lost: 8, end: 9 },
    phases: { commit: 0, cancel: 'cancelled', failover: 7 },
    expectedViolations: ['noLostWrite'],
    figures: ['Reads', 'Simulator'],
    poster: 'visible',
  }),
];
