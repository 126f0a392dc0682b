import type { SessionState } from '#topics/crdt/engine/session/types.ts';
import type { TraversalState } from '#topics/nat/engine/traversal/types.ts';
import type { GameState } from '#topics/paxos/engine/game/types.ts';

/** Actions that readers take in a picture, and that the what-if menu of the engine leaves out. */
export function listStageActions(topic: string, state: object): readonly unknown[] {
  if (topic === 'nat' && 'lastDrop' in state) return listExpiries(state as TraversalState);
  if (topic === 'crdt' && 'networks' in state) return listDeletions(state as SessionState);
  if (topic === 'paxos' && 'network' in state) {
    const { board } = (state as GameState).config;
    return [{ type: 'set-up', board: { ...board, broken: 'skip-phase-1' } }];
  }
  return [];
}

const listExpiries = ({ net }: TraversalState) =>
  Object.entries(net.tables).flatMap(([device, { mappings }]) =>
    mappings.flatMap(({ id, filterRules }) =>
      [id, ...filterRules.map((permission) => permission.id)].map((row) => ({
        type: 'expire',
        device,
        row,
      })),
    ),
  );

/** The last letter that each author typed, deleted by its author. */
const listDeletions = ({ networks, order }: SessionState) =>
  order.flatMap((author, replica) => {
    const own = networks[0]!.replicas[replica]!.doc.filter(
      ({ id, deleted }) => id.replica === replica && !deleted,
    );
    const ref = own.length > 0 && [author, Math.max(...own.map(({ id }) => id.counter))];
    if (!ref) return [];
    const at = { of: ref, side: 'before' };
    return [{ type: 'edit', author, at, remove: [[...ref, 1]], text: '' }];
  });
