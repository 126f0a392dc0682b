import type { StageContext } from '#player/stage.ts';
import type { Doc, ListElement } from '../../engine/algorithm.ts';
import type { sessionEngine } from '../../engine/session/engine.ts';
import { getReplica, isFullySynced } from '../../engine/session/references.ts';
import type { SessionState } from '../../engine/session/types.ts';
import { createFocusedTree, type Focus, type FocusedTree, findFocus } from './focus.ts';

export type SessionStage = StageContext<typeof sessionEngine>;

/** One replica's trees at a frame, with the props of the `TreePicture` that draws them. */
export interface Scene {
  readonly focus: Focus | null;
  readonly picture: {
    readonly sources: readonly FocusedTree[];
    readonly finalDocs: readonly Doc[];
    readonly corner: string;
    readonly controller: SessionStage['controller'];
    readonly onpick: (element: ListElement) => void;
  };
}

/** Returns the indexes of the algorithms to draw: the causal tree if it runs, and one other. */
export function chooseAlgorithms({ config }: SessionState, second?: string): readonly number[] {
  const { algorithms } = config;
  const first = Math.max(0, algorithms.indexOf('causal-tree'));
  const others = [...algorithms.keys()].filter((i) => i !== first);
  const chosen = others.find((i) => algorithms[i] === second) ?? others[0];
  return chosen === undefined ? [first] : [first, chosen];
}

/** Creates the scene of an author's replica; by default of the one that the frame changes. */
export function createScene(
  { frame, frames, controller }: SessionStage,
  algorithms: readonly number[],
  author = frame.state.focusedAuthor,
): Scene {
  const { state } = frame;
  const { replica, counter } = controller?.selection ?? {};
  const focus: Focus | null =
    replica === undefined || counter === undefined
      ? findFocus(frames, frame.index, author)
      : { id: { replica, counter }, role: 'selected' };
  const final = frames.at(-1)!.state;
  const { authors } = state.config;
  const hasConverged = isFullySynced(state) && !(state.merging && state.queue.length > 0);
  const all = authors.length === 2 ? 'Both replicas' : 'All replicas';
  return {
    focus,
    picture: {
      sources: algorithms.map((i) => createFocusedTree(state, i, author, focus)),
      finalDocs: algorithms.map((i) => getReplica(final, i, final.focusedAuthor).doc),
      corner: hasConverged ? all : `${authors[author]}’s replica`,
      controller,
      onpick: ({ id }) => {
        controller?.select('readCount', null);
        controller?.select('replica', id.replica);
        controller?.select('counter', id.counter);
      },
    },
  };
}
