import { type BTreeState, bTreeEngine } from './engine.ts';

export type Operation = Parameters<typeof bTreeEngine.step>[1];

interface Controller {
  readonly act: (action: Operation) => void;
  readonly actInTurn: (actions: readonly Operation[]) => void;
}

/** Returns the remaining steps of the insert or scan in progress, and the state after them. */
function finishOperation(state: BTreeState): { steps: readonly Operation[]; end: BTreeState } {
  const step = bTreeEngine.pendingAction?.(state);
  if (!step) return { steps: [], end: state };
  const { steps, end } = finishOperation(bTreeEngine.step(state, step).state);
  return { steps: [step, ...steps], end };
}

/** Finishes the operation in progress at once, and plays a new one to its end. */
export function playOperation(controller: Controller, state: BTreeState, action: Operation): void {
  const { steps, end } = finishOperation(state);
  for (const step of steps) controller.act(step);
  const isLegal = bTreeEngine.refusalReason(end, action) === null;
  const rest = isLegal ? finishOperation(bTreeEngine.step(end, action).state).steps : [];
  controller.actInTurn([action, ...rest]);
}
