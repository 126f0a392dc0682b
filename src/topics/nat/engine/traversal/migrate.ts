import * as v from 'valibot';
import { type Frame, IllegalAction, type LabEvent, type Release } from '#core/engine.ts';
import { advance } from '../net/step.ts';
import type { NetEvent, NetState } from '../net/types.ts';
import { getPacketKey, listInFlight } from './packets.ts';
import { listTableRows } from './rows.ts';

/** Actions of both former releases named packets and rows by running numbers. */
const numberedPacket = v.looseObject({ packet: v.number() });
const numberedRow = v.looseObject({ device: v.string(), row: v.number() });

type NetFrame = Frame<{ readonly net: NetState }, { readonly type: string }, LabEvent>;

/** Replaces the numeric packet or row ID in a legacy link's action with its key. */
export function migrate(action: unknown, frames: readonly NetFrame[], release: Release): unknown {
  const { net } = frames.at(-1)!.state;
  const toLegacyId = release === 'd334b5a' ? createLegacyIdMapper(frames) : (id: number) => id;
  const packet = v.safeParse(numberedPacket, action);
  if (packet.success) {
    const flight = listInFlight(net).find(
      (task) => toLegacyId(task.packet.id) === packet.output.packet,
    );
    if (!flight) throw new IllegalAction('That packet is not in flight.');
    return { ...packet.output, packet: getPacketKey(net, flight.packet.id) };
  }
  const row = v.safeParse(numberedRow, action);
  if (!row.success) return action;
  const table = net.tables[row.output.device];
  const found = table && listTableRows(table).find(({ id }) => toLegacyId(id) === row.output.row);
  if (!found) throw new IllegalAction('That table has no such entry.');
  return { ...row.output, row: found.key };
}

/**
 * Maps current IDs to those of release d334b5a. A device now consumes one more ID for each inbound
 * packet.
 */
function createLegacyIdMapper(frames: readonly NetFrame[]): (id: number) => number {
  const added: number[] = [];
  for (const [i, { action, state }] of frames.entries()) {
    if (action?.type !== 'next') continue;
    // One frame can be many steps of the network.
    for (let net = frames[i - 1]!.state.net; net.nextId < state.net.nextId;) {
      const stepped = advance(net);
      if (stepped.events.some(isFromOutside)) added.push(net.nextId + 1);
      net = stepped.state;
    }
  }
  return (id) => id - added.filter((number) => number < id).length;
}

const REFUSED_OUTSIDE = ['no-mapping', 'filtered', 'to-the-device'];

/** Whether a device has looked for a mapping of a packet from outside. */
const isFromOutside = (event: NetEvent): boolean =>
  event.kind === 'pass' || (event.kind === 'drop' && REFUSED_OUTSIDE.includes(event.reason.code));
