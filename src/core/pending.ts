import type { AnyScenario } from './engine.ts';

/** What has to happen before an action can be taken. */
export interface Preparation {
  /** Steps that finish the operation in progress; none if the action is legal at once. */
  readonly steps: readonly unknown[];
  /** Rule that the action breaks even after those steps; `null` if there is none. */
  readonly refusal: string | null;
}

/** Finishes the operation in progress, if the engine refuses the action before that. */
export function prepareAction(
  { engine, maxFrames }: AnyScenario,
  start: unknown,
  action: unknown,
): Preparation {
  const refusal = engine.refusalReason(start, action);
  if (refusal === null) return { steps: [], refusal };
  const steps: unknown[] = [];
  let state = start;
  while (steps.length < maxFrames) {
    const step = engine.pendingAction?.(state) ?? null;
    if (step === null) break;
    // A later step of the same operation has to wait for its turn.
    if (Object(step).type === Object(action).type) return { steps: [], refusal };
    steps.push(step);
    state = engine.step(state, step).state;
  }
  return { steps, refusal: engine.refusalReason(state, action) };
}
