import type { BoardView } from './board-view.ts';

/** Reduces a view to votes, leaders and, in a model with phase 1, promises. */
export function toPlainView(view: BoardView): BoardView {
  return {
    ...view,
    focusedBallot: null,
    rows: view.rows.map((row) => ({
      ...row,
      note: row.isCrashed ? row.note : '',
      promisedBallot: view.hasPhase1 ? row.promisedBallot : null,
      cells: row.cells.map((cell) => ({
        ...cell,
        pendingVote: null,
        isClosed: false,
        isLegal: false,
        isHinted: false,
        isChanged: false,
      })),
    })),
  };
}
