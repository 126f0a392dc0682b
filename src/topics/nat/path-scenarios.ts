import { type AnyScenario, defineScenario, type ScenarioOf } from '../../lab/engine.ts';
import { over, type PathAction, pathEngine, udpAllowed } from './engine/path/engine.ts';
import type { PathConfig, PathEvent, PathState } from './engine/path/types.ts';

type PathScenario = ScenarioOf<typeof pathEngine>;

/** Tailscale’s numbers for heartbeats and trust; half a second between messages. */
const USUAL: PathConfig = {
  a: 'port-restricted-cone',
  b: 'port-restricted-cone',
  every: 500,
  messages: 14,
  probes: 1000,
  heartbeat: 3000,
  trust: 6500,
  outage: null,
};

/** The network’s own changes, when their time has come. */
function course(state: PathState): PathAction | null {
  const { config, net } = state;
  if (over(state)) return null;
  const { outage } = config;
  if (outage) {
    const out = net.now >= outage.from && net.now < outage.to;
    if (udpAllowed(state, 'a') === out) return { type: 'udp', side: 'a', allowed: !out };
  }
  return { type: 'next' };
}

const shape = { seed: 5, course, maxFrames: 400, figures: ['Path'], poster: 'end' };

const begins: PathScenario['labels'] = {
  start: ({ index }) => index === 0,
  'first-words': ({ events }) => events.some(({ kind }) => kind === 'message'),
};
const end = ({ state }: { readonly state: PathState }): boolean => over(state);

const found = ({ events }: { readonly events: readonly PathEvent[] }): boolean =>
  events.some((event) => event.kind === 'way' && event.to !== null);
const directly = ({ events }: { readonly events: readonly PathEvent[] }): boolean =>
  events.some((event) => event.kind === 'message' && !event.relayed);

export const pathScenarios: readonly AnyScenario[] = [
  defineScenario(pathEngine, {
    ...shape,
    id: 'upgrade',
    title: 'The relay first, then directly',
    summary: 'The first words take the long way. Meanwhile both look for a shorter one.',
    config: USUAL,
    labels: { ...begins, found, directly, end },
  }),
  defineScenario(pathEngine, {
    ...shape,
    id: 'and-back',
    title: 'Directly, and back to the relay',
    summary:
      'A’s network stops letting UDP out. Some words are lost, and then the relay takes over.',
    config: { ...USUAL, messages: 44, outage: { from: 5000, to: 16_000 } },
    labels: {
      ...begins,
      found,
      stops: ({ events }) => events.some((e) => e.kind === 'udp' && !e.allowed),
      'gives-up': ({ events }) => events.some((e) => e.kind === 'way' && e.to === null),
      end,
    },
  }),
  defineScenario(pathEngine, {
    ...shape,
    id: 'relay-for-good',
    title: 'Two hard NATs stay with the relay',
    summary: 'No way is found, and nothing is lost by having looked for one.',
    isVariant: true,
    config: { ...USUAL, a: 'symmetric', b: 'symmetric' },
    labels: {
      ...begins,
      died: ({ events }) => events.some(({ kind }) => kind === 'died'),
      end,
    },
  }),
];
