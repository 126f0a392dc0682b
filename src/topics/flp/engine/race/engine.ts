import * as v from 'valibot';
import { type ActionOf, actionSchema } from '../../../../lab/action.ts';
import { defineEngine } from '../../../../lab/engine.ts';
import { formatInteger } from '../../../../lab/format.ts';
import type { Bit } from '../protocol.ts';

export const NETWORKS = ['oldest', 'random', 'deadlines', 'adversary'] as const;
export type Network = (typeof NETWORKS)[number];

/** How far one network has come after so many steps. */
export interface Measured {
  /** Steps taken: fewer than were asked for where somebody has decided. */
  readonly steps: number;
  /** What was decided with the last of them. */
  readonly value: Bit | null;
  /** Steps between the sending of a message and its arrival: the most so far, on their way or not. */
  readonly wait: number;
}

/** What four networks made of the same protocol, measured after the same numbers of steps. */
export interface RaceConfig {
  readonly marks: readonly number[];
  readonly networks: Readonly<Record<Network, readonly Measured[]>>;
}

export interface RaceState {
  readonly config: RaceConfig;
  /** How many marks have been passed. */
  readonly passed: number;
}

/** Who has come to a decision since the mark before. */
interface RaceEvent {
  readonly kind: 'decided' | 'on';
  readonly network: Network;
}

const actions = v.variant('type', [actionSchema('on', {})]);

export const measuredIn = ({ config, passed }: RaceState, network: Network): Measured =>
  config.networks[network][passed - 1] ?? { steps: 0, value: null, wait: 0 };

export const raceEngine = defineEngine<RaceConfig, RaceState, ActionOf<typeof actions>, RaceEvent>({
  actions,
  init: (config) => ({ config, passed: 0 }),
  enabled: () => [],
  refusalReason: ({ config, passed }) =>
    passed < config.marks.length ? null : 'The race was not followed any further.',
  step(state) {
    const next = { ...state, passed: state.passed + 1 };
    const decided = NETWORKS.filter(
      (network) =>
        measuredIn(state, network).value === null && measuredIn(next, network).value !== null,
    );
    const events = decided.map((network): RaceEvent => ({ kind: 'decided', network }));
    return {
      state: next,
      events: events.length > 0 ? events : [{ kind: 'on', network: 'adversary' }],
    };
  },
  caption: (state, events) =>
    events.length > 0 ? events.map((event) => told(state, event)).join(' ') : OPENING,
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

const OPENING =
  'Four networks carry the messages of the same three machines, which run Paxos. p0 wants 1, and p1 wants 0.';

const WHO: Readonly<Record<Network, string>> = {
  oldest: 'The network that delivers the oldest message first',
  random: 'The network that delivers at random',
  deadlines: 'The adversary that has to keep deadlines',
  adversary: 'The adversary without deadlines',
};

function told(state: RaceState, { kind, network }: RaceEvent): string {
  const { steps, value, wait } = measuredIn(state, network);
  if (kind === 'decided') {
    return `${WHO[network]} cannot prevent a decision: it is ${value}, after ${steps} steps.`;
  }
  if (steps < 100) return `After ${steps} steps none of the four has a decision.`;
  return `After ${formatInteger(steps)} steps the adversary still has no decision. No message has waited for more than ${wait} steps.`;
}
