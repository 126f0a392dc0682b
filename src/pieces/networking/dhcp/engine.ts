import * as v from 'valibot';
import { createPieceTables } from '../../kit/tables.ts';

export const configSchema = v.strictObject({
  /** Whether both VMs have the same client identifier. */
  isCloned: v.boolean(),
  hasProbe: v.boolean(),
});
type DhcpConfig = v.InferOutput<typeof configSchema>;
export type Message =
  'DISCOVER' | 'OFFER' | 'REQUEST' | 'ACK' | 'ARP probe' | 'ARP reply' | 'DECLINE';

/** Addresses are the last byte in the network 10.0.0.0/24. */
export interface DhcpState {
  readonly config: DhcpConfig;
  /** Index of the VM that is asking for an address, the latest message, and its address. */
  readonly vm: number;
  readonly message: Message | null;
  readonly address: number;
  /** Address that each VM uses. */
  readonly bound: readonly (number | null)[];
  /** The server's addresses from the first on: each one's client identifier, or `declined`. */
  readonly leases: readonly string[];
}

export const FIRST_ADDRESS = 10;
export const VM_NAMES = ['VM A', 'VM B'] as const;
export const getIdentifier = ({ isCloned }: DhcpConfig, vm: number): string =>
  vm === 0 || isCloned ? '7f3a' : 'c491';
export const hasConflict = ({ bound: [a, b] }: DhcpState): boolean => a !== null && a === b;
export const isAsking = ({ vm, message, bound }: DhcpState): boolean =>
  message !== null && bound[vm] === null;

/** Returns the changes that the next message of an exchange causes. */
function sendNext({ config, vm, message, address, bound, leases }: DhcpState): Partial<DhcpState> {
  const identifier = getIdentifier(config, vm);
  const slot = address - FIRST_ADDRESS;
  const binding = { bound: bound.with(vm, address) };
  switch (message) {
    case 'DISCOVER': {
      const known = leases.indexOf(identifier);
      return { message: 'OFFER', address: FIRST_ADDRESS + (known < 0 ? leases.length : known) };
    }
    case 'OFFER':
      return { message: 'REQUEST' };
    case 'REQUEST':
      return {
        message: 'ACK',
        leases: leases.toSpliced(slot, 1, identifier),
        ...(config.hasProbe ? {} : binding),
      };
    case 'ACK':
      return { message: 'ARP probe', ...(bound.includes(address) ? {} : binding) };
    case 'ARP probe':
      return { message: 'ARP reply' };
    case 'ARP reply':
      return { message: 'DECLINE', leases: leases.with(slot, 'declined') };
    default:
      return { message: 'DISCOVER' };
  }
}

function describe(state: DhcpState): string {
  const { config, vm, message, leases } = state;
  const [name, other] = [VM_NAMES[vm], VM_NAMES[1 - vm]];
  const identifier = getIdentifier(config, vm);
  const address = `10.0.0.${state.address}`;
  const afterAck = config.hasProbe
    ? `${name} checks the address before using it.`
    : `${name} starts to use ${address}.`;
  return {
    DISCOVER: `It has no address, so it broadcasts DISCOVER with its client identifier, ${identifier}.`,
    OFFER: leases.includes(identifier)
      ? `Identifier ${identifier} already has a lease, so the server offers ${address} again.`
      : `Identifier ${identifier} has no lease, so the server offers the next free address, ${address}.`,
    REQUEST: `It accepts the offer by sending REQUEST for ${address}.`,
    ACK: hasConflict(state)
      ? `It confirms the lease with ACK. Both VMs now use ${address}.`
      : `It records the lease and sends ACK. ${afterAck}`,
    'ARP probe': isAsking(state)
      ? `Its ARP probe asks whether another machine uses ${address}.`
      : `Its ARP probe for ${address} gets no reply, so it uses the address.`,
    'ARP reply': `Its ARP reply shows ${name} that ${other} already uses ${address}.`,
    DECLINE: `It sends DECLINE, so the server stops offering ${address}.`,
  }[message!];
}

function describeSender({ vm, message }: DhcpState): string {
  if (message === 'DISCOVER' || message === 'REQUEST') return 'The server replies';
  if (message === 'ARP probe') return `${VM_NAMES[1 - vm]} replies`;
  if (message === 'ACK') return `${VM_NAMES[vm]} checks the address`;
  return `${VM_NAMES[vm]} ${message === 'DECLINE' ? 'starts again' : 'replies'}`;
}

const { engine } = createPieceTables<DhcpConfig, DhcpState, 'conflict'>();

export const dhcpEngine = engine({
  init: (config) => ({
    config,
    vm: 0,
    message: null,
    address: FIRST_ADDRESS,
    bound: [null, null],
    leases: [],
  }),
  pendingAction: (state) => (isAsking(state) ? { type: 'send' } : null),
  introduction: ({ config }) =>
    `Two virtual machines ${config.isCloned ? 'were cloned from one disk image' : 'have different client identifiers'}. Neither has an IP address yet.`,
  actions: {
    boot: {
      refusals: (state) => [
        isAsking(state) && 'Finish the current exchange first.',
        state.bound[1] !== null && 'Both VMs are running.',
      ],
      label: ({ message }) => `${VM_NAMES[message ? 1 : 0]} boots`,
      changes: ({ message }) => ({ vm: message ? 1 : 0, message: 'DISCOVER' }),
      consequence: describe,
    },
    send: {
      refusals: (state) => [!isAsking(state) && 'No VM is asking for an address.'],
      label: describeSender,
      changes: sendNext,
      consequence: describe,
      kind: (state) => (hasConflict(state) ? 'conflict' : null),
    },
  },
  events: { conflict: { mark: ['Duplicate address', 'danger'] } },
});
