import type { Solver } from '#core/challenge.ts';
import type { SlicedTask } from '#core/slices.ts';
import { CALL_IDS, type CallId } from '../engine/examples.ts';
import {
  analyzeCalls,
  canFollow,
  type EditorAction,
  type EditorState,
  editorEngine,
  isEditorWon,
  MAX_PROGRAM_LENGTH,
  survives,
} from './editor.ts';

/** Line of an edited program. `source`: its index in the program before; absent if it is added. */
interface Line {
  readonly call: CallId;
  readonly source?: number;
}

/**
 * Extends a program by present calls, in their order, and at most `additions` new ones. A prefix
 * that can leave a damaged disk is pruned, since no later call prevents a cut after it.
 */
function* extend(
  state: EditorState,
  lines: readonly Line[],
  additions: number,
): SlicedTask<undefined, readonly Line[] | null> {
  yield;
  const calls = lines.map(({ call }) => call);
  if (survives(calls, state.config)) return lines;
  if (
    calls.length === MAX_PROGRAM_LENGTH ||
    analyzeCalls(calls, state.config.fileSystem).damagedCount > 0
  )
    return null;
  const firstUnused = (lines.findLast(({ source }) => source !== undefined)?.source ?? -1) + 1;
  const kept: Line[] = state.calls.map((call, source) => ({ call, source })).slice(firstUnused);
  const added: Line[] = additions > 0 ? CALL_IDS.map((call) => ({ call })) : [];
  for (const line of [...kept, ...added].filter(({ call }) => canFollow(calls, call))) {
    const found = yield* extend(
      state,
      [...lines, line],
      additions - Number(line.source === undefined),
    );
    if (found) return found;
  }
  return null;
}

/** Finds the edits with the fewest added calls, by iterative deepening. Removals are free. */
export const solveEditor: Solver<EditorState, EditorAction> = function* (state) {
  for (let additions = 0; additions <= MAX_PROGRAM_LENGTH; additions++) {
    const lines = yield* extend(state, [], additions);
    if (!lines) continue;
    const removals = [...state.calls.keys()].filter(
      (at) => !lines.some(({ source }) => source === at),
    );
    const actions = [
      ...removals.reverse().map((at) => ({ type: 'remove', at }) as const),
      ...lines.flatMap(({ call, source }, at) =>
        source === undefined ? [{ type: 'add', call, at } as const] : [],
      ),
    ];
    // The game may be won before the last removal.
    let current = state;
    const end = actions.findIndex((action) => {
      current = editorEngine.step(current, action).state;
      return isEditorWon(current);
    });
    return actions.slice(0, end + 1);
  }
  return null;
};
