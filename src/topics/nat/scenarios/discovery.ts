import * as v from 'valibot';
import { type AnyScenario, defineScenario, type Frame, type ScenarioOf } from '#core/engine.ts';
import { type DiscoveryAction, discoveryEngine, withKind } from '../engine/discovery/engine.ts';
import type { TestId } from '../engine/discovery/tests.ts';
import {
  DEFAULT_DISCOVERY,
  type DiscoveryConfig,
  STUN_ALTERNATE,
} from '../engine/discovery/topology.ts';
import type { DiscoveryEvent, DiscoveryState } from '../engine/discovery/types.ts';
import { DEVICE_KIND_IDS, formatDeviceKind, getDeviceKind } from '../engine/kinds.ts';
import { isSameEndpoint } from '../engine/net/address.ts';

export type DiscoveryFrame = Frame<DiscoveryState, DiscoveryAction, DiscoveryEvent>;
type DiscoveryScenario = ScenarioOf<typeof discoveryEngine>;

/** Enough frames for five tests, each sent three times. */
const MAX_FRAMES = 200;

const endsTest =
  (id: TestId) =>
  ({ events }: DiscoveryFrame): boolean =>
    events.some((event) => 'test' in event && event.test === id);

const LABELS: DiscoveryScenario['labels'] = {
  start: ({ index }) => index === 0,
  'behind-a-nat': endsTest('mapping-1'),
  'asked-elsewhere': endsTest('mapping-2'),
  verdict: ({ events }) => events.some((event) => event.kind === 'verdict'),
};

/** Label of the filtering test's response where the filter drops it. */
const DROP_LABELS: DiscoveryScenario['labels'] = {
  dies: ({ events }) => events.some((event) => event.kind === 'drop'),
};
const PASS_LABELS: DiscoveryScenario['labels'] = {
  enters: ({ events }) =>
    events.some(
      (event) => event.kind === 'pass' && isSameEndpoint(event.packet.from, STUN_ALTERNATE),
    ),
};

const createScenarioBase = (config: DiscoveryConfig) =>
  ({
    config,
    // Only the device kind is configurable.
    configSchema: v.pipe(
      v.object({ kind: v.picklist(DEVICE_KIND_IDS) }),
      v.transform((changed) => withKind(config, changed)),
    ),
    describeSettings: ({ kind }) => [`Router: ${formatDeviceKind(getDeviceKind(kind))}`],
    seed: 7,
    course: (state) =>
      discoveryEngine.refusalReason(state, { type: 'next' }) === null ? { type: 'next' } : null,
    maxFrames: MAX_FRAMES,
    figures: ['Discovery'],
    opening: {
      from: 0,
      prompt:
        'The host asks two STUN servers for its public address. Will both report the same port?',
      buttonLabel: 'Run the tests',
    },
    phases: { mapping: 'start', filtering: 17 },
    poster: 'verdict',
  }) satisfies Partial<DiscoveryScenario>;

export const discoveryScenarios: readonly AnyScenario[] = [
  defineScenario(discoveryEngine, {
    ...createScenarioBase({ ...DEFAULT_DISCOVERY, kind: 'port-restricted-cone' }),
    id: 'discover-cone',
    title: 'STUN tests of a port-restricted cone',
    summary:
      'The NAT keeps one public port for all servers, and accepts responses only from where the host has sent to.',
    labels: { ...LABELS, ...DROP_LABELS },
  }),
  defineScenario(discoveryEngine, {
    ...createScenarioBase({ ...DEFAULT_DISCOVERY, kind: 'symmetric' }),
    id: 'discover-symmetric',
    isVariant: true,
    title: 'STUN tests of a symmetric NAT',
    summary: 'Each STUN server reports a different public port.',
    phases: { mapping: 'start', filtering: 25 },
    labels: { ...LABELS, ...DROP_LABELS },
  }),
  defineScenario(discoveryEngine, {
    ...createScenarioBase({ ...DEFAULT_DISCOVERY, kind: 'linux' }),
    id: 'discover-linux',
    isVariant: true,
    title: 'STUN tests of Linux',
    summary:
      'Linux keeps the source port for every request, so its mapping appears endpoint-independent.',
    labels: { ...LABELS, ...DROP_LABELS },
  }),
  defineScenario(discoveryEngine, {
    ...createScenarioBase({ ...DEFAULT_DISCOVERY, kind: 'full-cone' }),
    id: 'discover-full-cone',
    isVariant: true,
    title: 'STUN tests of a full cone',
    summary: 'The NAT accepts a response from an address that the host has never sent to.',
    labels: { ...LABELS, ...PASS_LABELS },
  }),
  defineScenario(discoveryEngine, {
    ...createScenarioBase({ ...DEFAULT_DISCOVERY, kind: 'restricted-cone', fresh: false }),
    id: 'discover-used-port',
    isVariant: true,
    title: 'STUN tests from a used port',
    summary:
      'If the filtering tests reuse the socket of the mapping tests, a restricted cone is misreported as a full cone.',
    labels: { ...LABELS, ...PASS_LABELS },
  }),
];
