import type { StageContext } from '#player/stage.ts';
import type { BoardAction, boardEngine } from '../engine/board.ts';
import type { Cut } from '../engine/failures.ts';
import { LineEditor, listTools } from './line-editor.svelte.ts';

/** Creates the editor and the commands of a stage. Call it while the stage is initialized. */
export function createBoardControls(stage: StageContext<typeof boardEngine>) {
  const act = (action: BoardAction) => stage.controller?.act(action);
  const editor = new LineEditor(stage, (edit) => act({ type: 'edit', edit }));
  return {
    act,
    editor,
    run(cuts: readonly Cut[]) {
      act({ type: 'watch', cuts });
      const { controller, frames } = stage;
      controller?.playTo?.(frames.length - 1);
    },
    /** Lists menu entries: the edits that are not excluded by name, then the given actions. */
    listEntries(actions: readonly BoardAction[], excluded: readonly string[] = []) {
      const { frame, scenario } = stage;
      return [
        ...listTools(frame.state.subject.program)
          .filter(({ name }) => !excluded.includes(name))
          .map(({ label, action }) => ({ label, run: () => editor.choose(action) })),
        ...actions.map((action) => ({
          label: scenario.engine.describe(frame.state, action),
          run: () => act(action),
        })),
      ];
    },
  };
}

export type BoardControls = ReturnType<typeof createBoardControls>;
