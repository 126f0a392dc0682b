import * as v from 'valibot';
import { type ActionOf, nonNegativeInteger } from '../../../../lab/action.ts';
import type { Step } from '../../../../lab/engine.ts';
import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { show } from '../net/address.ts';
import { nameOf, tells } from '../net/reasons.ts';
import { begin, freshTable } from '../net/start.ts';
import { advance, schedule } from '../net/step.ts';
import type { NetEvent, NetState, Packet, Table } from '../net/types.ts';
import { pairWorld } from '../pair.ts';
import { invariants } from './invariants.ts';
import { over, rowOf, seconds } from './legal.ts';
import { migrate } from './migrate.ts';
import {
  type Flight,
  flightOf,
  flights,
  losePacket,
  packetKey,
  packetKeyShape,
  packetName,
} from './packets.ts';
import { rowKeyShape } from './rows.ts';
import { CHANGES } from './settings.ts';
import type { PlayConfig, PlayState } from './types.ts';
import { caption } from './words.ts';

const { row, engine } = createEngineTables<PlayConfig, PlayState, NetEvent>();

const device = v.pipe(v.string(), v.maxLength(40));

/** Longest delay that can be asked for, in milliseconds. */
const LONGEST = 600_000;
/** The delay in the what-if menu, in milliseconds. */
const DELAY = 100;
/** Until a device that has restarted says so, in milliseconds: real ones take a minute. */
const BOOTS = 100;

const NOT_FLYING = 'That packet is not under way.';

export function begun(config: PlayConfig, seed: number): PlayState {
  return { config, seed, net: begin(pairWorld(config), seed), lastDrop: null };
}

const after = (
  state: PlayState,
  net: NetState,
  events: readonly NetEvent[],
): Step<PlayState, NetEvent> => ({
  state: { ...state, net, lastDrop: events.findLast(tells) ?? state.lastDrop },
  events,
});

const crossing = ({ net }: PlayState): readonly { readonly packet: string }[] =>
  flights(net).flatMap(({ packet, do: task }) =>
    task === 'cross' ? [{ packet: packetKey(net, packet.id)! }] : [],
  );

function named({ net }: PlayState, packet: string): string {
  const flight = flightOf(net, packet);
  return flight ? packetName(net, flight.packet) : packet;
}

/** Schedules the arrival of a packet once more, so many milliseconds after its own. */
function arriveAgain(
  net: NetState,
  { packet, at, order, since, ...task }: Flight,
  later: number,
): NetState {
  const again = { ...task, packet } as Parameters<typeof schedule>[1];
  return schedule(net, again, at - net.now + later);
}

export const playEngine = engine({
  migrate,
  legacyConfigActions: CHANGES,
  init: begun,
  actions: {
    next: {
      refusal: over,
      label: () => 'Let it go on',
      apply(state) {
        const { state: net, events } = advance(state.net);
        return after(state, net, events);
      },
    },
    /** A packet under way, by its key, is lost. */
    drop: row(
      { packet: packetKeyShape },
      {
        candidates: crossing,
        refusal: ({ net }, { packet }) => (flightOf(net, packet) ? null : NOT_FLYING),
        label: (state, { packet }) => `Lose ${named(state, packet)}`,
        apply(state, { packet }) {
          const { net, event } = losePacket(state.net, packet);
          return after(state, net, [event]);
        },
      },
    ),
    delay: row(
      { packet: packetKeyShape, by: nonNegativeInteger },
      {
        candidates: (state) => crossing(state).map((flight) => ({ ...flight, by: DELAY })),
        refusal({ net }, { packet, by }) {
          if (!flightOf(net, packet)) return NOT_FLYING;
          return by >= 1 && by <= LONGEST ? null : `A delay is 1 to ${LONGEST} milliseconds.`;
        },
        label: (state, { packet, by }) => `Hold ${named(state, packet)} back for ${seconds(by)}`,
        apply(state, { packet, by }) {
          const flight = flightOf(state.net, packet)!;
          const net = arriveAgain(losePacket(state.net, packet).net, flight, by);
          return after(state, net, [{ kind: 'delay', packet: flight.packet, by }]);
        },
      },
    ),
    duplicate: row(
      { packet: packetKeyShape },
      {
        candidates: crossing,
        refusal: ({ net }, { packet }) => (flightOf(net, packet) ? null : NOT_FLYING),
        label: (state, { packet }) => `Let ${named(state, packet)} arrive twice`,
        apply(state, { packet }) {
          const flight = flightOf(state.net, packet)!;
          const net = arriveAgain(state.net, flight, 0);
          return after(state, net, [{ kind: 'double', packet: flight.packet }]);
        },
      },
    ),
    /** A row of a device’s table, by its key, ends before its time. */
    expire: row(
      { device, row: rowKeyShape },
      {
        candidates: () => [],
        refusal: (state, key) => (rowOf(state, key) ? null : 'There is no such row in that table.'),
        label(state, key) {
          const { mapping, permission } = rowOf(state, key) ?? {};
          const at = nameOf(state.net.world, key.device);
          if (permission) return `Expire ${at}’s permission for ${permission.remote}`;
          return `Expire ${mapping ? `${at}’s mapping to port ${mapping.outside.port}` : `a row of ${at}`}`;
        },
        apply: expire,
      },
    ),
    /** A device forgets everything. */
    reboot: row(
      { device },
      {
        candidates: ({ net }) =>
          Object.entries(net.tables).flatMap(([device, { mappings }]) =>
            mappings.length > 0 ? [{ device }] : [],
          ),
        refusal: ({ net }, { device }) =>
          net.tables[device] ? null : 'There is no such device here.',
        label: ({ net }, { device }) => `Restart ${nameOf(net.world, device)}`,
        apply(state, { device }) {
          const { net } = state;
          const gave = net.tables[device]!.mappings.some(({ asked }) => asked);
          const forgot = { ...net, tables: { ...net.tables, [device]: freshTable(net.now) } };
          // Only clients with a port mapping receive the announcement.
          const next = gave ? schedule(forgot, { do: 'announce', device }, BOOTS) : forgot;
          return after(state, next, [{ kind: 'reboot', device }]);
        },
      },
    ),
  },
  events: {
    emit: { mark: ['a packet is sent', 'ink'], stepSize: 'packet' },
    receive: [
      { stepSize: 'packet' },
      {
        when: ({ packet }) => packet.payload.is === 'probe-answer',
        mark: ['a way is found', 'fresh'],
      },
    ],
    map: { when: ({ opened }) => opened, mark: ['a row is added', 'accent'] },
    pass: { mark: ['a filter lets a packet in', 'fresh'] },
    reboot: { mark: ['a row expires', 'soft'] },
    expire: { mark: ['a row expires', 'soft'], stepSize: 'packet' },
    drop: { mark: ['a packet is dropped', 'danger'], stepSize: 'packet' },
    signal: { stepSize: 'packet' },
  },
  stepSizes: { hop: 'Hop', packet: 'Packet' },
  frameGroup: partOf,
  caption,
  invariants,
});

export type PlayAction = ActionOf<typeof playEngine.actions>;

/** A row that is over before its time, and the permissions of a mapping with it. */
function expire(
  state: PlayState,
  key: { readonly device: string; readonly row: string },
): Step<PlayState, NetEvent> {
  const { net } = state;
  const { device } = key;
  const { mapping, permission, local } = rowOf(state, key)!;
  const table = net.tables[device]!;
  const left: Table = {
    ...table,
    local: table.local.filter((flow) => flow !== local),
    mappings: table.mappings.flatMap((m) => {
      if (m !== mapping) return [m];
      return permission
        ? [{ ...m, permissions: m.permissions.filter((p) => p !== permission) }]
        : [];
    }),
  };
  const gone = mapping
    ? { device, remote: permission?.remote ?? '*', outside: show(mapping.outside) }
    : { device, remote: show(local!.remote), outside: show(local!.outside) };
  const tables = { ...net.tables, [device]: left };
  return after(state, { ...net, tables }, [{ kind: 'expire', rows: [gone] }]);
}

/** What peers ask of servers and routers before they try each other, and how a relay passes on. */
const PARTS: Partial<Record<Packet['payload']['is'], string>> = {
  'stun-request': 'asking',
  'stun-answer': 'asking',
  syn: 'asking',
  'syn-ack': 'asking',
  'port-request': 'asking',
  'port-answer': 'asking',
  relayed: 'relaying',
};

function partOf([event]: readonly NetEvent[]): string | null {
  if (event?.kind === 'signal') return 'asking';
  return event && 'packet' in event ? (PARTS[event.packet.payload.is] ?? null) : null;
}
