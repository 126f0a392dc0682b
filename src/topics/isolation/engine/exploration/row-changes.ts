import { sum } from 'd3-array';
import { formatList } from '#core/format.ts';
import { formatCells, formatRowName } from '../format-row.ts';
import { type Config, createInitialState, runInterleaving } from '../scheduler.ts';
import { INITIAL_WRITER, listCommittedRows } from '../state.ts';

/** Runs an interleaving and describes its net changes: “job 901 is status running, worker w3”. */
export function describeRowChanges(config: Config, order: string): string {
  const { state } = runInterleaving(
    createInitialState(config),
    [...order].map((digit) => Number(digit) - 1),
  );
  const finalRows = listCommittedRows(state);
  const clauses: string[] = [];
  for (const { name } of state.tables) {
    const rows = finalRows.filter(({ table }) => table === name);
    const initialRows = state.rows.filter(
      ({ table, versions }) => table === name && versions[0]?.writer === INITIAL_WRITER,
    );
    if (rows.length !== initialRows.length) {
      const implicitRows = sum(config.script!.rows, (row) =>
        row.table === name ? row.times - 1 : 0,
      );
      const count = rows.length + implicitRows;
      clauses.push(`${name} has ${count === 1 ? '1 row' : `${count || 'no'} rows`}`);
    }
    for (const { key, versions } of initialRows) {
      const finalRow = rows.find((row) => row.key === key);
      const rowId = { table: name, key };
      if (finalRow && finalRow.value !== versions[0]!.value) {
        clauses.push(
          `${formatRowName(state, rowId)} is ${formatCells(state, rowId, finalRow.value)}`,
        );
      }
    }
  }
  return clauses.length > 0 ? formatList(clauses) : 'nothing has changed';
}
