import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { rivalMayCommit } from '../engine/lease/engine.ts';
import {
  isLogLeaseExpiring,
  lameDuckCourse,
  lameDuckEngine,
  lameDuckSchema,
} from '../engine/lease/lame-duck.ts';
import {
  getNextRivalAction,
  readConfigSchema,
  readEngine,
  TICKS_PER_TIMEOUT,
} from '../engine/lease/read.ts';
import { clusterScenarios } from './cluster.ts';
import { disruptiveServerScenarios } from './disruptive-server.ts';
import { runScenarios } from './run.ts';
import { tuningScenarios } from './tuning.ts';

export const readScenarios: readonly AnyScenario[] = [
  defineScenario(readEngine, {
    id: 'who-do-you-ask',
    title: 'Two leaders, two clocks, one read',
    summary: 'A was replaced and has not heard of it. By its slow clock it may still answer reads.',
    config: { guard: 'voters', lease: 11, timeout: 11, error: 10, from: 'sent' },
    configSchema: readConfigSchema,
    course: ({ lease, answer }) => {
      if (answer) return null;
      return rivalMayCommit(lease) ? { type: 'read' } : getNextRivalAction(lease);
    },
    maxFrames: 40,
    phases: { lease: 0, election: 'stands', read: 'two-leaders' },
    labels: {
      start: ({ index }) => index === 0,
      stands: ({ events: [event] }) => event?.kind === 'stand',
      'two-leaders': ({ events: [event] }) => event?.kind === 'lead',
      read: ({ events: [event] }) => event?.kind === 'read',
    },
    opening: {
      from: 'two-leaders',
      prompt:
        'B was elected, and has changed the key x from b to g. A has not heard of it, and its clock is slow. What will A say that x is?',
      buttonLabel: 'Read x',
    },
    figures: ['Reads'],
    poster: 'read',
  }),
  defineScenario(lameDuckEngine, {
    id: 'lame-duck',
    title: 'The lame duck: a leader with a full disk',
    summary:
      'The leader cannot write any more. As long as its heartbeats arrive, nobody takes its place.',
    config: {
      guard: 'voters',
      lease: 10,
      timeout: 10,
      error: 0,
      from: 'sent',
      sends: 'heartbeats',
    },
    configSchema: lameDuckSchema,
    course: lameDuckCourse,
    maxFrames: 40,
    labels: {
      start: ({ index }) => index === 0,
      renewed: ({ events: [event] }) => event?.kind === 'hear',
      'log-is-old': ({ state }) => isLogLeaseExpiring(state),
      stuck: ({ events: [event], state }) =>
        event?.kind === 'hear' && state.lease.now === 2 * TICKS_PER_TIMEOUT,
    },
    opening: {
      from: 'start',
      prompt:
        'A’s disk is full. It can still send heartbeats, but it cannot write. When will another take over?',
      buttonLabel: 'Let 20 seconds pass',
    },
    figures: ['Reads'],
    poster: 'stuck',
  }),
];

/** Scenarios on leases, recorded etcd runs, cluster status, timeouts and PreVote. */
export const clockScenarios: readonly AnyScenario[] = [
  ...readScenarios,
  ...runScenarios,
  ...clusterScenarios,
  ...tuningScenarios,
  ...disruptiveServerScenarios,
];
