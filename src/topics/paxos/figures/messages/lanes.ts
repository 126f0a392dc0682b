import { MESSAGE_NAMES } from '../../engine/game/message-text.ts';
import { listVotedValues } from '../../engine/game/messages.ts';
import type { GameState } from '../../engine/game/types.ts';
import type { GridView, Wordings } from '../grid/grid-view.ts';

/** Fate of a message that is no longer in flight, in the lane of its kind. */
interface LaneNote {
  readonly member: number;
  readonly lane: number;
  readonly wordings: Wordings;
}

const KINDS = Object.keys(MESSAGE_NAMES);

/** Returns the centre of a lane as a fraction of the column's width. */
export const getLaneCentre = (lane: number): number => (lane + 0.5) / KINDS.length;

/** Removes the marks of a one-column board that its lanes replace. */
export function toLaneView(view: GridView): GridView {
  return {
    ...view,
    focusedBallot: null,
    columns: view.columns.map((column) => ({ ...column, subtitle: [] })),
    rows: view.rows.map((row) => ({
      ...row,
      cells: row.cells.map((cell) => ({ ...cell, note: undefined })),
    })),
  };
}

/** Lists the delivered and dropped messages of ballot 0. An accepted value replaces its request. */
export function listLaneNotes(state: GameState): readonly LaneNote[] {
  return state.network.flatMap((message) => {
    const { kind, member, inFlight, deliveries } = message;
    if (inFlight > 0 || (kind === '2a' && listVotedValues(state, member, 0).length > 0)) return [];
    const wordings = deliveries > 0 ? ['✓ delivered', '✓'] : ['× dropped', '×'];
    return { member, lane: KINDS.indexOf(kind), wordings };
  });
}
