import type { ExplorationState } from '#topics/isolation/engine/exploration/engine.ts';
import type { ModelsState } from '#topics/isolation/engine/models/engine.ts';
import type { State as ConsolesState } from '#topics/isolation/engine/state.ts';

/** The newest committed value of each row, and the status of each transaction. */
const worldFacts = ({ rows, txns, sendOrder }: ConsolesState) => ({
  rows: rows.map(
    ({ key, versions }) => `${key}: ${versions.map(({ value }) => value?.v).join(' ')}`,
  ),
  transactions: txns.map(({ status, line }) => `${status} ${line}`),
  sent: sendOrder.join(''),
});

export function isolationFacts(state: ModelsState | ExplorationState | ConsolesState): unknown {
  if ('axioms' in state) return { axioms: state.axioms };
  if ('exploration' in state) {
    const { system, level } = state.exploration;
    return { system, level, tried: state.revealedCount, opened: state.replay !== null };
  }
  return worldFacts(state);
}
