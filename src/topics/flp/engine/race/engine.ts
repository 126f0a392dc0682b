import * as v from 'valibot';
import { type ActionOf, actionSchema } from '#core/action.ts';
import { defineEngine } from '#core/engine.ts';
import { formatInteger } from '#core/format.ts';
import type { Bit } from '../protocol.ts';

export const SCHEDULERS = ['oldest', 'random', 'deadlines', 'adversary'] as const;
export type SchedulerName = (typeof SCHEDULERS)[number];

/** Progress of Paxos under one scheduler at a checkpoint. */
export interface Measurement {
  /** Steps taken; fewer than the checkpoint's if a process decided earlier. */
  readonly steps: number;
  /** Value decided in the last step; `null` if undecided. */
  readonly value: Bit | null;
  /** Longest message delay so far, in steps, including messages still in flight. */
  readonly wait: number;
}

/** Recorded comparison of four schedulers on the same protocol (compared/race.json). */
export interface RaceConfig {
  /** Checkpoints as step counts, ascending. */
  readonly marks: readonly number[];
  /** Measurements of each scheduler, one per checkpoint. */
  readonly networks: Readonly<Record<SchedulerName, readonly Measurement[]>>;
}

export interface RaceState {
  readonly config: RaceConfig;
  readonly checkpointsPassed: number;
}

/** A decision under one scheduler since the previous checkpoint, or `on` if there was none. */
interface RaceEvent {
  readonly kind: 'decided' | 'on';
  readonly network: SchedulerName;
}

const actions = v.variant('type', [actionSchema('on', {})]);

export const getMeasurement = (
  { config, checkpointsPassed }: RaceState,
  network: SchedulerName,
): Measurement =>
  config.networks[network][checkpointsPassed - 1] ?? { steps: 0, value: null, wait: 0 };

/** Replays the recorded measurements, one checkpoint per frame. */
export const raceEngine = defineEngine<RaceConfig, RaceState, ActionOf<typeof actions>, RaceEvent>({
  actions,
  init: (config) => ({ config, checkpointsPassed: 0 }),
  enabled: () => [],
  refusalReason: ({ config, checkpointsPassed }) =>
    checkpointsPassed < config.marks.length ? null : 'The race was not followed any further.',
  step(state) {
    const next = { ...state, checkpointsPassed: state.checkpointsPassed + 1 };
    const decided = SCHEDULERS.filter(
      (network) =>
        getMeasurement(state, network).value === null &&
        getMeasurement(next, network).value !== null,
    );
    const events = decided.map((network): RaceEvent => ({ kind: 'decided', network }));
    return {
      state: next,
      events: events.length > 0 ? events : [{ kind: 'on', network: 'adversary' }],
    };
  },
  caption: (state, events) =>
    events.length > 0
      ? events.map((event) => describeEvent(state, event)).join(' ')
      : OPENING_CAPTION,
  describe: () => 'Let them run on',
  invariants: {},
  markKinds: [
    { id: 'on', label: 'nobody has decided since', tone: 'soft' },
    { id: 'decided', label: 'a decision', tone: 'fresh' },
  ],
  markKind: ([event]) => event?.kind ?? null,
  stepSizes: [{ id: 'step', label: 'Step' }],
  stepSize: () => 0,
});

const OPENING_CAPTION =
  'Four networks carry the messages of the same three machines, which run Paxos. p0 wants 1, and p1 wants 0.';

const SCHEDULER_PHRASES: Readonly<Record<SchedulerName, string>> = {
  oldest: 'The network that delivers the oldest message first',
  random: 'The network that delivers at random',
  deadlines: 'The adversary that has to keep deadlines',
  adversary: 'The adversary without deadlines',
};

function describeEvent(state: RaceState, { kind, network }: RaceEvent): string {
  const { steps, value, wait } = getMeasurement(state, network);
  if (kind === 'decided') {
    return `${SCHEDULER_PHRASES[network]} cannot prevent a decision: after ${steps} steps they agree on ${value}.`;
  }
  if (steps < 100) return `After ${steps} steps none of the four has a decision.`;
  return `After ${formatInteger(steps)} steps the adversary still has no decision. No message has waited for more than ${wait} steps.`;
}
