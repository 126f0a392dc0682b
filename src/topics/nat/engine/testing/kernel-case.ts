import { simulateConnection } from '../connect.ts';
import type { DeviceKindId } from '../kinds.ts';
import { DEFAULT_PAIR, type PairConfig } from '../pair.ts';

/** Milliseconds by which one side sends before the other: enough for a packet to be there. */
export const LEAD_MS = 120;
export const ROUNDS = 5;
/** Milliseconds between two rounds. Both have sent their first one before either sends again. */
export const INTERVAL_MS = 200;

/**
 * Configuration overrides that the kernel test covers: remedies, and OpenWrt's rejection of early
 * packets.
 */
export const KERNEL_VARIANTS = {
  'port forwarded to A': { forwards: ['a'] },
  'low time to live': { shortFirst: true },
  'A refuses early packets': { rules: { a: { input: 'reject' } } },
  'over TCP': { protocol: 'tcp' },
  'over TCP, both refuse early packets': {
    protocol: 'tcp',
    rules: { a: { input: 'reject' }, b: { input: 'reject' } },
  },
} as const satisfies Readonly<Record<string, Partial<PairConfig>>>;
export type KernelVariantName = keyof typeof KERNEL_VARIANTS;

export interface KernelCase {
  readonly a: DeviceKindId;
  readonly b: DeviceKindId;
  /** Peer that sends first. */
  readonly first: 'a' | 'b';
  readonly change: KernelVariantName | null;
}

export interface KernelOutcome {
  readonly connected: boolean;
  /** Whether a path ends at a peer-reflexive endpoint. */
  readonly learned: boolean;
}

export const toPairConfig = ({ a, b, first, change }: KernelCase): PairConfig => ({
  ...DEFAULT_PAIR,
  a,
  b,
  waits: first === 'a' ? { a: 0, b: LEAD_MS } : { a: LEAD_MS, b: 0 },
  rounds: ROUNDS,
  interval: INTERVAL_MS,
  // The real peers probe what a server saw, and nothing else.
  offersHost: false,
  ...(change && KERNEL_VARIANTS[change]),
});

/** Returns the engine's outcome for a kernel test case. */
export function simulateCase(cell: KernelCase): KernelOutcome {
  const { path, learned } = simulateConnection(toPairConfig(cell), 7);
  return { connected: path !== null && path !== 'relayed', learned };
}

export const formatOutcome = ({ connected, learned }: KernelOutcome): string =>
  `${connected ? 'connected' : 'not connected'}${learned ? ', learned' : ''}`;

/** A cell as `npm run test:kernel` prints it, before the colon. */
export const formatCase = ({ a, b, first, change }: KernelCase): string =>
  `${a} × ${b}, ${first} first${change ? `, ${change}` : ''}`;

/** Parses the output of `npm run test:kernel` into cases and their outcome texts. */
export function parseKernelLog(printed: string): readonly (readonly [KernelCase, string])[] {
  const line = /^(\S+) × (\S+), ([ab]) first(?:, ([^:]+))?: ([^:]+):/gm;
  return [...printed.matchAll(line)].map(([, a, b, first, change, seen]) => [
    {
      a: a as DeviceKindId,
      b: b as DeviceKindId,
      first: first as 'a' | 'b',
      change: (change as KernelVariantName | undefined) ?? null,
    },
    seen!,
  ]);
}
