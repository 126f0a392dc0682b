import { type AnyScenario, defineScenario, type ScenarioOf } from '#core/engine.ts';
import { isFinished, isUdpAllowed, type PathAction, pathEngine } from '../engine/path/engine.ts';
import type { PathConfig, PathEvent, PathState } from '../engine/path/types.ts';

type PathScenario = ScenarioOf<typeof pathEngine>;

/** Tailscale's heartbeat interval and path timeout; half a second between messages. */
const DEFAULT_CONFIG: PathConfig = {
  a: 'port-restricted-cone',
  b: 'port-restricted-cone',
  messageIntervalMs: 500,
  messageCount: 14,
  probeIntervalMs: 1000,
  heartbeatIntervalMs: 3000,
  pathTimeoutMs: 6500,
  outage: null,
};

/** Advances the run, and blocks UDP during the configured outage. */
function course(state: PathState): PathAction | null {
  const { config, net } = state;
  if (isFinished(state)) return null;
  const { outage } = config;
  if (outage) {
    const out = net.now >= outage.from && net.now < outage.to;
    if (isUdpAllowed(state, 'a') === out) return { type: 'udp', side: 'a', allowed: !out };
  }
  return { type: 'next' };
}

const scenarioDefaults = { seed: 5, course, maxFrames: 400, figures: ['Path'], poster: 'end' };

const startLabels: PathScenario['labels'] = {
  start: ({ index }) => index === 0,
  'first-words': ({ events }) => events.some(({ kind }) => kind === 'message'),
};
const end = ({ state }: { readonly state: PathState }): boolean => isFinished(state);

const findsDirectPath = ({ events }: { readonly events: readonly PathEvent[] }): boolean =>
  events.some((event) => event.kind === 'way' && event.route === 'direct');
const hasDirectMessage = ({ events }: { readonly events: readonly PathEvent[] }): boolean =>
  events.some((event) => event.kind === 'message' && !event.relayed);

export const pathScenarios: readonly AnyScenario[] = [
  defineScenario(pathEngine, {
    ...scenarioDefaults,
    id: 'upgrade',
    title: 'From a relay to a direct path',
    summary: 'The first messages go through the relay, while both hosts probe for a direct path.',
    config: DEFAULT_CONFIG,
    labels: { ...startLabels, found: findsDirectPath, directly: hasDirectMessage, end },
  }),
  defineScenario(pathEngine, {
    ...scenarioDefaults,
    id: 'and-back',
    title: 'Falling back to the relay',
    summary:
      'A’s network blocks UDP. Messages are lost until the direct path times out and the hosts return to the relay.',
    config: { ...DEFAULT_CONFIG, messageCount: 44, outage: { from: 5000, to: 16_000 } },
    labels: {
      ...startLabels,
      found: findsDirectPath,
      stops: ({ events }) => events.some((e) => e.kind === 'udp' && !e.allowed),
      'gives-up': ({ events }) => events.some((e) => e.kind === 'way' && e.to === null),
      end,
    },
  }),
  defineScenario(pathEngine, {
    ...scenarioDefaults,
    id: 'relay-for-good',
    title: 'Symmetric NATs stay on the relay',
    summary: 'Both NATs drop every probe, but the relay keeps delivering the messages.',
    isVariant: true,
    config: { ...DEFAULT_CONFIG, a: 'symmetric', b: 'symmetric' },
    labels: {
      ...startLabels,
      died: ({ events }) => events.some(({ kind }) => kind === 'died'),
      end,
    },
  }),
  defineScenario(pathEngine, {
    ...scenarioDefaults,
    id: 'peer-relay',
    title: 'A peer relay on your own host',
    summary:
      'Both NATs are symmetric, so the hosts relay through C, a host near B with one open port.',
    config: { ...DEFAULT_CONFIG, a: 'symmetric', b: 'symmetric', hasPeerRelay: true },
    phases: { DERP: 'start', 'peer relay': 'through-c' },
    labels: {
      ...startLabels,
      'through-c': ({ events }) =>
        events.some((event) => event.kind === 'message' && event.route === 'peer-relay'),
      end,
    },
    opening: {
      from: 0,
      prompt:
        'Both NATs are symmetric, and the relay is far away. Host C is near B. How long do messages take?',
      buttonLabel: 'Send messages',
    },
  }),
];
