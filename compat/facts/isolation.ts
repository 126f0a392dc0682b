import type { ExplorationState } from '#topics/isolation/engine/exploration/engine.ts';
import type { ModelsState } from '#topics/isolation/engine/models/engine.ts';
import type { SimulatorState } from '#topics/isolation/engine/simulator/engine.ts';
import type { State as ConsolesState } from '#topics/isolation/engine/state.ts';
import { fingerprint } from '../fingerprint.ts';

type State = ModelsState | ExplorationState | SimulatorState | ConsolesState;

/** The newest committed value of each row, and the status of each transaction. */
const worldFacts = ({ rows, txns, sendOrder }: ConsolesState) => ({
  rows: rows.map(
    ({ key, versions }) => `${key}: ${versions.map(({ value }) => value?.v).join(' ')}`,
  ),
  transactions: txns.map(({ status, line }) => `${status} ${line}`),
  sent: sendOrder.join(''),
});

export function isolationFacts(state: State): unknown {
  if ('axioms' in state) return { axioms: state.axioms };
  if ('exploration' in state) {
    const { id, system, level } = state.exploration;
    return { id, system, level, tried: state.revealedCount, opened: state.replay !== null };
  }
  if ('database' in state) {
    const { system, levels, rows } = state.database;
    const cells = rows.map(({ versions }) => versions.map(({ value }) => value));
    return { ...worldFacts(state.database), system, levels, cells: fingerprint(cells) };
  }
  return worldFacts(state);
}
