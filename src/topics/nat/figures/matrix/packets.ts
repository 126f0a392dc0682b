import type { Run } from '#core/timeline.ts';
import { DEMO_SEED } from '../../engine/birthday/formula.ts';
import { getDeviceKind } from '../../engine/kinds.ts';
import type { MatrixCell } from '../../engine/matrix/types.ts';
import {
  getMatrixVariant,
  listPortMappingPeers,
  type MatrixVariantId,
} from '../../engine/matrix/variants.ts';
import type { TraversalConfig } from '../../engine/traversal/types.ts';
import { traversalScenarios } from '../../scenarios/traversal.ts';

/** The scenario that shows packets under the same circumstances. */
const SCENARIO_BY_VARIANT: Readonly<Record<MatrixVariantId, string>> = {
  plain: 'two-cones',
  asked: 'asked-port',
  'carrier-a': 'double-nat',
  carrier: 'same-carrier',
  'carrier-hairpin': 'same-carrier-hairpin',
  'carrier-asked': 'same-carrier-mapped',
  ipv6: 'ipv6',
  tcp: 'tcp',
};

/** The run that shows a cell’s packets, from its beginning. */
export function createCellRun(id: MatrixVariantId, cell: MatrixCell, seed: number): Run {
  const { a, b, outcome } = cell;
  // A thousand guesses are shown as ports, not packet by packet.
  if (outcome.path === 'birthday') return { scenario: 'birthday', seed: DEMO_SEED, deviations: [] };
  const scenario = pickScenario(id, cell);
  const own: TraversalConfig = traversalScenarios.find((each) => each.id === scenario)!.config;
  const config: TraversalConfig = {
    ...own,
    a,
    b,
    // The relay is enabled only if used, which keeps the other runs short.
    relay: own.relay || outcome.path === 'relayed',
    offersHost: own.offersHost || areNeighbours(id, cell),
  };
  const isOwn = JSON.stringify(config) === JSON.stringify(own);
  return { scenario, seed, ...(!isOwn && { config }), deviations: [] };
}

/** Whether a side’s own address is one of the network that both share. */
const areNeighbours = (id: MatrixVariantId, { a, b }: MatrixCell): boolean =>
  getMatrixVariant(id).overrides.carriers?.shared !== undefined &&
  [a, b].some((kind) => (getDeviceKind(kind).rules?.translation ?? 'firewall') === 'firewall');

function pickScenario(id: MatrixVariantId, cell: MatrixCell): string {
  const lacksPortMapping = listPortMappingPeers(id, cell).length === 0;
  if (id === 'plain' || (id === 'asked' && lacksPortMapping)) {
    // Relayed cells use a scenario that shows the relay.
    return cell.outcome.path === 'relayed' ? 'hard-and-easy' : SCENARIO_BY_VARIANT.plain;
  }
  return id === 'carrier-asked' && lacksPortMapping
    ? SCENARIO_BY_VARIANT.carrier
    : SCENARIO_BY_VARIANT[id];
}
