import type { ActionOf } from '#core/action.ts';
import { createEngineTables } from '#core/engine-tables.ts';
import type { DeviceKindId } from '../kinds.ts';
import { formatEndpoint } from '../net/address.ts';
import { createNetState } from '../net/start.ts';
import { advance } from '../net/step.ts';
import type { NetState } from '../net/types.ts';
import { migrate } from '../traversal/migrate.ts';
import {
  dropPacket,
  findInFlight,
  formatPacketName,
  getPacketKey,
  listInFlight,
  packetKeySchema,
} from '../traversal/packets.ts';
import { caption } from './captions.ts';
import { getDiscoveryClient } from './discover.ts';
import { buildDiscoveryTopology, type DiscoveryConfig, HOME_ADDRESSES } from './topology.ts';
import type { DiscoveryEvent, DiscoveryState } from './types.ts';

const { row, engine } = createEngineTables<DiscoveryConfig, DiscoveryState, DiscoveryEvent>();

/** Replaces the device kind, and clears the behavior overrides. */
export const withKind = (
  config: DiscoveryConfig,
  { kind }: { readonly kind: DeviceKindId },
): DiscoveryConfig => ({ ...config, kind, rules: {} });

const init = (config: DiscoveryConfig, seed: number): DiscoveryState => ({
  config,
  seed,
  net: createNetState(buildDiscoveryTopology(config), seed),
});

/** Events for the tests that ended in a step. */
function deriveTestEvents(before: NetState, after: NetState): readonly DiscoveryEvent[] {
  const ended = getDiscoveryClient(before).tests.filter(({ finished }) => finished).length;
  const { tests, phase } = getDiscoveryClient(after);
  const events = tests
    .filter(({ finished }) => finished)
    .slice(ended)
    .map(({ id, response }) => ({
      kind: response ? ('answered' as const) : ('silence' as const),
      test: id,
    }));
  return phase === 'done' ? [...events, { kind: 'verdict' }] : events;
}

export const discoveryEngine = engine({
  migrate,
  legacyConfigActions: { kind: withKind },
  init,
  caption,
  actions: {
    next: {
      refusal: ({ net }) =>
        getDiscoveryClient(net).phase === 'done' ? 'The tests are over.' : null,
      label: () => 'Continue',
      apply(state) {
        const { state: net, events } = advance(state.net);
        return {
          state: { ...state, net },
          events: [...events, ...deriveTestEvents(state.net, net)],
        };
      },
    },
    /** Drops the in-flight packet with this key. */
    drop: row(
      { packet: packetKeySchema },
      {
        candidates: ({ net }) =>
          listInFlight(net).flatMap(({ packet, kind: task }) =>
            task === 'cross' ? [{ packet: getPacketKey(net, packet.id)! }] : [],
          ),
        refusal: ({ net }, { packet }) =>
          findInFlight(net, packet) ? null : 'That packet is not in flight.',
        label({ net }, { packet }) {
          const flight = findInFlight(net, packet);
          return `Drop ${flight ? formatPacketName(net, flight.packet) : packet}`;
        },
        apply(state, { packet }) {
          const { net, event } = dropPacket(state.net, packet);
          return { state: { ...state, net }, events: [event] };
        },
      },
    ),
  },
  events: {
    emit: { mark: ['a packet is sent', 'ink'], stepSize: 'packet' },
    receive: { stepSize: 'packet' },
    map: { mark: ['an entry is added', 'accent'], when: ({ opened }) => opened },
    drop: { mark: ['a packet is dropped', 'danger'], stepSize: 'packet' },
    silence: { mark: ['a test times out', 'danger'], stepSize: 'test' },
    answered: { mark: ['a test gets a response', 'fresh'], stepSize: 'test' },
  },
  stepSizes: { hop: 'Hop', packet: 'Packet', test: 'Test' },
  invariants: {
    'only the last test is in progress': ({ net }) => {
      const early = getDiscoveryClient(net)
        .tests.slice(0, -1)
        .find(({ finished }) => !finished);
      return early ? `${early.id} was still running when the next test started.` : null;
    },
    'every response reports the public address': ({ net }) => {
      const odd = getDiscoveryClient(net).tests.find(
        ({ response }) => response && response.mapped.ip !== HOME_ADDRESSES.outside,
      );
      return odd ? `${odd.id} reported ${formatEndpoint(odd.response!.mapped)}.` : null;
    },
  },
});

export type DiscoveryAction = ActionOf<typeof discoveryEngine.actions>;
