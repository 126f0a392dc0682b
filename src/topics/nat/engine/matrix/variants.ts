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
  defineVariant('plain', 'As it is', '', {}),
  defineVariant(
    'asked',
    'A asks its NAT for a port',
    'A asks its own NAT for a port, where it has one.',
    {
      portMappingPeers: ['a'],
      isSymmetric: false,
    },
  ),
  defineVariant(
    'carrier-a',
    'A carrier’s NAT in front of A',
    'A carrier’s NAT stands in front of whatever A has.',
    { overrides: { carriers: { a: CARRIER } }, isSymmetric: false },
  ),
  defineVariant(
    'carrier',
    'One carrier, no hairpin',
    'Both are behind one carrier’s NAT without hairpin. An own address is of use to the other only where it is one of the carrier’s network.',
    {
      overrides: { carriers: { shared: CARRIER } },
      // A packet for the carrier's own address dies there, whatever its port.
      guessingRefusal: 'No port of the carrier’s NAT can be reached from inside it.',
    },
  ),
  defineVariant(
    'carrier-hairpin',
    'One carrier, with hairpin',
    'Both are behind one carrier’s NAT, which turns packets round.',
    { overrides: { carriers: { shared: CARRIER_HAIRPIN } } },
  ),
  defineVariant(
    'carrier-asked',
    'One carrier, both ask for ports',
    'Both are behind one carrier’s NAT without hairpin, and each offers a port that its own router gives out, of an address in 100.64.0.0/10.',
    { overrides: { carriers: { shared: CARRIER } }, portMappingPeers: ['a', 'b'] },
  ),
  defineVariant(
    'ipv6',
    'IPv6',
    'Both have IPv6: what stands in front filters, and translates nothing.',
    {
      overrides: { family: 'ipv6' },
      guessingRefusal: 'In IPv6 no port is changed, so there is none to guess.',
    },
  ),
  defineVariant(
    'tcp',
    'TCP instead of UDP',
    'They talk over TCP, which a network that blocks UDP lets through.',
    {
      overrides: { protocol: 'tcp' },
      guessingRefusal: 'Here ports are guessed with UDP only.',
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
