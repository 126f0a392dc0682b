import { TEST_NAMES } from '../engine/discovery/captions.ts';
import { getDiscoveryClient } from '../engine/discovery/discover.ts';
import { getFinding, getSkipReason } from '../engine/discovery/findings.ts';
import { TEST_IDS, type TestId } from '../engine/discovery/tests.ts';
import { HOME_ADDRESSES, STUN_ALTERNATE, STUN_PRIMARY } from '../engine/discovery/topology.ts';
import type { NetEvent, Packet } from '../engine/net/types.ts';
import type { DiscoveryFrame } from '../scenarios/discovery.ts';

/** STUN request or response that the frame shows. */
export interface PacketView {
  readonly id: number;
  readonly is: 'question' | 'answer';
  readonly position: 'host' | 'device' | 'between' | 'server';
  readonly isDropped: boolean;
  /** 0 for the server’s first address, 1 for its other one. */
  readonly server: number;
  /** External port that the packet uses; for a response, the mapped port. */
  readonly port: number;
}

export function createPacketView({ events }: DiscoveryFrame): PacketView | null {
  const event = events.findLast((each): each is NetEvent => 'packet' in each);
  if (!event || !('packet' in event)) return null;
  const { packet } = event;
  const asks = packet.by === 'host';
  return {
    id: packet.id,
    is: asks ? 'question' : 'answer',
    position: getPosition(event, asks),
    isDropped: event.kind === 'drop',
    server: (asks ? packet.to : packet.from).ip === STUN_ALTERNATE.ip ? 1 : 0,
    port: getExternalPort(packet),
  };
}

function getPosition(event: NetEvent, asks: boolean): PacketView['position'] {
  switch (event.kind) {
    case 'emit':
      return asks ? 'host' : 'server';
    case 'receive':
      return asks ? 'server' : 'host';
    case 'drop':
      return event.where === 'nat' ? 'device' : 'between';
    case 'rewrite':
    case 'pass':
      return 'device';
    default:
      return 'host';
  }
}

function getExternalPort({ by, from, to, payload }: Packet): number {
  if (payload.is === 'stun-answer' && to.ip !== HOME_ADDRESSES.outside) return payload.mapped.port;
  return by === 'host' ? from.port : to.port;
}

/** Ports of the device outside, in the order in which they were opened. */
export const listExternalPorts = ({ state: { net } }: DiscoveryFrame): readonly number[] => [
  ...new Set(net.tables.nat?.mappings.map(({ outside }) => outside.port)),
];

export interface TestRow {
  readonly id: TestId;
  readonly name: string;
  readonly request: string;
  readonly state: 'waiting' | 'asking' | 'answered' | 'silent' | 'skipped';
  readonly response: string;
  readonly conclusion: string;
}

/** Short form of each test's request. */
const REQUEST_LABELS: Readonly<Record<TestId, string>> = {
  'mapping-1': `To server 1 (${STUN_PRIMARY.ip})`,
  'mapping-2': `To server 2 (${STUN_ALTERNATE.ip})`,
  'mapping-3': 'To server 2, other port',
  'filtering-2': 'Respond from other address',
  'filtering-3': 'Respond from other port',
};

export function createTestRows({ state: { net } }: DiscoveryFrame): readonly TestRow[] {
  const { tests } = getDiscoveryClient(net);
  return TEST_IDS.map((id) => {
    const run = tests.find((test) => test.id === id);
    const finding = getFinding(tests, id);
    const skipped = getSkipReason(tests, id);
    const over = run?.response ? 'answered' : 'silent';
    const state = skipped ? 'skipped' : !run ? 'waiting' : run.finished ? over : 'asking';
    const conclusion = finding?.conclusion ?? skipped ?? '';
    return {
      id,
      name: TEST_NAMES[id],
      request: REQUEST_LABELS[id],
      state,
      response: finding?.response ?? '',
      conclusion,
    };
  });
}
