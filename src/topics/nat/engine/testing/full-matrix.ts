import { DEVICE_KIND_IDS } from '../kinds.ts';
import { matrixEngine } from '../matrix/engine.ts';
import type { MatrixState } from '../matrix/types.ts';
import type { MatrixVariantId } from '../matrix/variants.ts';

const tables = new Map<MatrixVariantId, MatrixState>();

/** The table with every cell played. Each takes seconds, so each is played once. */
export function getFullMatrix(circumstances: MatrixVariantId = 'plain'): MatrixState {
  const table = tables.get(circumstances) ?? playRows(circumstances);
  tables.set(circumstances, table);
  return table;
}

const playRows = (variant: MatrixVariantId): MatrixState =>
  DEVICE_KIND_IDS.reduce<MatrixState>(
    (state, a) => matrixEngine.step(state, { type: 'row', a }).state,
    matrixEngine.init({ kinds: DEVICE_KIND_IDS, variant }, 7),
  );
