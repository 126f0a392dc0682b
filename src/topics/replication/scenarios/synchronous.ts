import { listWritePath } from '../engine/levels.ts';
import {
  act,
  type ClusterScenario,
  defineClusterScenario,
  follow,
  read,
  ship,
  write,
} from './define.ts';

export const synchronousScenarios: readonly ClusterScenario[] = [
  defineClusterScenario({
    id: 'synchronous-commit',
    title: 'Levels of synchronous_commit',
    summary:
      'A write reaches a standby’s memory, disk and tables. The level decides when the commit returns.',
    config: { count: 1 },
    script: listWritePath,
    frames: { waiting: 1, received: 2, flushed: 3, applied: 4 },
    opening: {
      from: 'waiting',
      prompt: 'Write #1 is on the primary’s disk, but its commit waits for a standby.',
      buttonLabel: 'Send #1 to standby B',
    },
    figures: ['Levels', 'Simulator'],
    poster: 'flushed',
  }),
  defineClusterScenario({
    id: 'first-standby',
    title: 'FIRST 1 waits for a slow standby',
    summary:
      'With FIRST 1, a commit waits for the first connected standby, even if the second has the write.',
    config: { count: 1, method: 'first' },
    script: (level) => [write('A', level), ship('C'), ship('B', 'disk')],
    frames: { waiting: 2, committed: 3 },
    poster: 'waiting',
  }),
  defineClusterScenario({
    id: 'partition-wait',
    title: 'Partition: the commit waits',
    summary:
      'The primary cannot reach its standbys, so a commit waits until one of them reconnects.',
    config: { count: 1, level: 'remote_apply' },
    script: (level) => [
      act('cut', 'B'),
      act('cut', 'C'),
      write('A', level),
      read('B'),
      follow('B', 'A'),
      read('B'),
    ],
    frames: { waiting: 3, reconnected: 5 },
    poster: 'waiting',
  }),
  defineClusterScenario({
    id: 'partition-degrade',
    title: 'Partition: the primary stops waiting',
    summary:
      'A partitioned primary switches to asynchronous replication, so reads are stale and a failover loses a write.',
    config: { count: 1, level: 'remote_apply' },
    script: (level) => [
      act('cut', 'B'),
      act('cut', 'C'),
      write('A', level),
      act('degrade', 'A'),
      read('B'),
      act('promote', 'B'),
    ],
    frames: { waiting: 3, stale: 5, lost: 6 },
    expectedViolations: ['readYourWrites', 'noLostWrite'],
    poster: 'stale',
  }),
];
