import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { invariants } from './invariants.ts';
import { menu } from './menu.ts';
import { actions, rules } from './rules.ts';
import { type LogConfig, type LogEvent, type LogState, NONE } from './types.ts';
import { captionOf } from './words.ts';

/**
 * Multi-Paxos: Lamport's “Paxos Made Simple”, section 3. Every slot of the log is
 * an instance of Paxos, and one ballot's phase 1 serves all of them.
 */
export const logEngine = createEngineTables<LogConfig, LogState, LogEvent>().engine({
  init: firstState,
  actions,
  rules,
  menu,
  // A phase ends where a quorum is complete, in either phase, or a member comes or goes.
  events: {
    learn: { mark: ['learn', 'soft'] },
    ask: { mark: ['ask', 'soft'] },
    promise: [{ mark: ['promise', 'active'] }, { when: ({ quorum }) => quorum, stepSize: 'phase' }],
    propose: { mark: ['propose', 'ink'] },
    accept: { mark: ['accept', 'accent'] },
    chosen: { mark: ['chosen', 'fresh'], stepSize: 'phase' },
    crash: { mark: ['crash', 'danger'], stepSize: 'phase' },
    restart: { stepSize: 'phase' },
  },
  stepSizes: { move: 'Move', phase: 'Phase' },
  caption: captionOf,
  invariants,
});

function firstState(config: LogConfig): LogState {
  const empty = <T>(value: T): readonly T[] => Array.from({ length: config.slots }, () => value);
  return {
    config,
    submitted: 0,
    crashes: 0,
    terms: Array.from({ length: config.ballots }, () => ({
      asked: false,
      open: false,
      heard: [],
      proposed: empty(null),
      votes: empty(0),
    })),
    members: Array.from({ length: config.members }, () => ({
      up: true,
      promised: NONE,
      accepted: empty(null),
      known: empty(null),
    })),
  };
}
