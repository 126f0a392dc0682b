import type { ActionOf } from '../../../../lab/action.ts';
import { createEngineTables } from '../../../../lab/engine-tables.ts';
import type { KindId } from '../kinds.ts';
import { show } from '../net/address.ts';
import { begin } from '../net/start.ts';
import { advance } from '../net/step.ts';
import type { NetState } from '../net/types.ts';
import { migrate } from '../play/migrate.ts';
import {
  flightOf,
  flights,
  losePacket,
  packetKey,
  packetKeyShape,
  packetName,
} from '../play/packets.ts';
import { discovererIn } from './discover.ts';
import type { DiscoveryEvent, DiscoveryState } from './types.ts';
import { caption } from './words.ts';
import { type DiscoveryConfig, discoveryWorld, HOME } from './world.ts';

const { row, engine } = createEngineTables<DiscoveryConfig, DiscoveryState, DiscoveryEvent>();

/** Another kind of NAT in front of the host, with none of the axes that were set by hand. */
export const withKind = (
  config: DiscoveryConfig,
  { kind }: { readonly kind: KindId },
): DiscoveryConfig => ({ ...config, kind, rules: {} });

const init = (config: DiscoveryConfig, seed: number): DiscoveryState => ({
  config,
  seed,
  net: begin(discoveryWorld(config), seed),
});

/** Events for the tests that ended in a step. */
function endedTests(before: NetState, after: NetState): readonly DiscoveryEvent[] {
  const ended = discovererIn(before).tests.filter(({ over }) => over).length;
  const { tests, phase } = discovererIn(after);
  const events = tests
    .filter(({ over }) => over)
    .slice(ended)
    .map(({ id, answer }) => ({
      kind: answer ? ('answered' as const) : ('silence' as const),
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
      refusal: ({ net }) => (discovererIn(net).phase === 'done' ? 'The tests are over.' : null),
      label: () => 'Let it go on',
      apply(state) {
        const { state: net, events } = advance(state.net);
        return { state: { ...state, net }, events: [...events, ...endedTests(state.net, net)] };
      },
    },
    /** A packet under way, by its key, is lost. */
    drop: row(
      { packet: packetKeyShape },
      {
        candidates: ({ net }) =>
          flights(net).flatMap(({ packet, do: task }) =>
            task === 'cross' ? [{ packet: packetKey(net, packet.id)! }] : [],
          ),
        refusal: ({ net }, { packet }) =>
          flightOf(net, packet) ? null : 'That packet is not under way.',
        label({ net }, { packet }) {
          const flight = flightOf(net, packet);
          return `Lose ${flight ? packetName(net, flight.packet) : packet}`;
        },
        apply(state, { packet }) {
          const { net, event } = losePacket(state.net, packet);
          return { state: { ...state, net }, events: [event] };
        },
      },
    ),
  },
  events: {
    emit: { mark: ['a packet is sent', 'ink'], stepSize: 'packet' },
    receive: { stepSize: 'packet' },
    map: { mark: ['a row is added', 'accent'], when: ({ opened }) => opened },
    drop: { mark: ['a packet is dropped', 'danger'], stepSize: 'packet' },
    silence: { mark: ['a test has no answer', 'danger'], stepSize: 'test' },
    answered: { mark: ['a test is answered', 'fresh'], stepSize: 'test' },
  },
  stepSizes: { hop: 'Hop', packet: 'Packet', test: 'Test' },
  invariants: {
    'only the last test is under way': ({ net }) => {
      const early = discovererIn(net)
        .tests.slice(0, -1)
        .find(({ over }) => !over);
      return early ? `${early.id} is not over, and another was begun.` : null;
    },
    'every answer names an outside address': ({ net }) => {
      const odd = discovererIn(net).tests.find(
        ({ answer }) => answer && answer.mapped.ip !== HOME.outside,
      );
      return odd ? `${odd.id} was answered with ${show(odd.answer!.mapped)}.` : null;
    },
  },
});

export type DiscoveryAction = ActionOf<typeof discoveryEngine.actions>;
