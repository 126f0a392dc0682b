import { type DeviceKindId, getDeviceKind } from '../kinds.ts';
import { CARRIER, CARRIER_HAIRPIN, DEFAULT_PAIR, type PairConfig, type PeerId } from '../pair.ts';

/** Network conditions under which the whole connectivity matrix can be simulated. */
export const MATRIX_VARIANT_IDS = [
  'plain',
  'asked',
  'carrier-a',
  'carrier',
  'carrier-hairpin',
  'carrier-asked',
  'ipv6',
  'tcp',
] as const;
export type MatrixVariantId = (typeof MATRIX_VARIANT_IDS)[number];

export interface MatrixVariant {
  readonly id: MatrixVariantId;
  readonly title: string;
  /** Sentence on the difference from the default; empty for the default. */
  readonly description: string;
  readonly overrides: Partial<PairConfig>;
  /** Peers that request a port mapping, if they have a device. */
  readonly portMappingPeers: readonly PeerId[];
  /** Whether the variant treats A and B alike, so that mirrored cells should agree. */
  readonly isSymmetric: boolean;
  /** Reason why port guessing is unavailable; `null` if it is available. */
  readonly guessingRefusal: string | null;
}

const defineVariant = (
  id: MatrixVariantId,
  title: string,
  description: string,
  rest: Partial<MatrixVariant>,
): MatrixVariant => ({
  id,
  title,
  description,
  overrides: {},
  portMappingPeers: [],
  isSymmetric: true,
  guessingRefusal: null,
  ...rest,
});

export const MATRIX_VARIANTS: readonly MatrixVariant[] = [
  defineVariant('plain', 'Default', '', {}),
  defineVariant(
    'asked',
    'Port mapping at A',
    'A requests a port mapping from its router, if it is behind one.',
    {
      portMappingPeers: ['a'],
      isSymmetric: false,
    },
  ),
  defineVariant(
    'carrier-a',
    'Carrier-grade NAT at A',
    'A’s packets pass a carrier-grade NAT after A’s own device.',
    { overrides: { carriers: { a: CARRIER } }, isSymmetric: false },
  ),
  defineVariant(
    'carrier',
    'One carrier, no hairpin',
    'Both hosts share a carrier-grade NAT without hairpinning, so only addresses inside the carrier’s network are reachable.',
    {
      overrides: { carriers: { shared: CARRIER } },
      // A packet for the carrier's own address is dropped there, whatever its port.
      guessingRefusal:
        'Without hairpinning, the carrier’s public ports are unreachable from inside.',
    },
  ),
  defineVariant(
    'carrier-hairpin',
    'One carrier, with hairpin',
    'Both hosts share a carrier-grade NAT that loops back packets for its own public address.',
    { overrides: { carriers: { shared: CARRIER_HAIRPIN } } },
  ),
  defineVariant(
    'carrier-asked',
    'One carrier, port mappings',
    'Both hosts share a carrier-grade NAT without hairpinning. Each requests a port mapping, whose address is in 100.64.0.0/10.',
    { overrides: { carriers: { shared: CARRIER } }, portMappingPeers: ['a', 'b'] },
  ),
  defineVariant(
    'ipv6',
    'IPv6',
    'Both hosts use IPv6, so their routers filter packets without translating them.',
    {
      overrides: { family: 'ipv6' },
      guessingRefusal: 'IPv6 routers do not change ports, so there is no port to guess.',
    },
  ),
  defineVariant(
    'tcp',
    'TCP instead of UDP',
    'Both hosts connect over TCP, which also passes a network that blocks UDP.',
    {
      overrides: { protocol: 'tcp' },
      guessingRefusal: 'The simulation guesses ports only for UDP.',
    },
  ),
];

export function getMatrixVariant(id: MatrixVariantId): MatrixVariant {
  return MATRIX_VARIANTS.find((c) => c.id === id)!;
}

/** Lists the variant's port-mapping peers that have a device. */
export function listPortMappingPeers(
  id: MatrixVariantId,
  kinds: Readonly<Record<PeerId, DeviceKindId>>,
): PeerId[] {
  return getMatrixVariant(id).portMappingPeers.filter(
    (side) => getDeviceKind(kinds[side]).rules !== null,
  );
}

/** Configures one cell's pair, always with a relay. */
export function createCellConfig(
  id: MatrixVariantId,
  a: DeviceKindId,
  b: DeviceKindId,
): PairConfig {
  const { overrides } = getMatrixVariant(id);
  return {
    ...DEFAULT_PAIR,
    ...overrides,
    portMapping: listPortMappingPeers(id, { a, b }),
    relay: true,
    a,
    b,
  };
}
