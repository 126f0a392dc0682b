import {
  FENCES,
  type Fence,
  type LockAction,
  type LockState,
  lockEngine,
  WORKER_NAMES,
} from '#topics/once/engine/lock.ts';
import { createConfig } from '../piece.ts';

/** Sequence of actions after which none is legal. */
export interface CompleteRun {
  readonly fence: Fence;
  readonly actions: readonly LockAction[];
  readonly state: LockState;
  /** Positions of the actions that the store refused, counted from 1. */
  readonly refusals: readonly number[];
}

function extendRun(run: CompleteRun): CompleteRun[] {
  const enabled = lockEngine.enabled(run.state);
  if (enabled.length === 0) return [run];
  return enabled.flatMap((action) => {
    const { state, events } = lockEngine.step(run.state, action);
    const actions = [...run.actions, action];
    const refusals =
      events[0]!.kind === 'refused' ? [...run.refusals, actions.length] : run.refusals;
    return extendRun({ ...run, actions, state, refusals });
  });
}

export const listRuns = (fences: readonly Fence[] = FENCES): CompleteRun[] =>
  fences.flatMap((fence) =>
    extendRun({ fence, actions: [], state: lockEngine.init(createConfig(fence), 1), refusals: [] }),
  );

const formatAction = (action: LockAction): string =>
  action.type === 'expire' ? 'x' : `${WORKER_NAMES[action.worker]}${action.type[0]}`;

export const formatRun = ({ fence, actions }: CompleteRun): string =>
  `${fence}: ${actions.map(formatAction).join(' ')}`;

export const formatResult = (
  { content, highestToken }: Pick<LockState, 'content' | 'highestToken'>,
  refusals: readonly number[],
): string => `page ${content}, token ${highestToken}, refused ${refusals.join(' ') || 'none'}`;
