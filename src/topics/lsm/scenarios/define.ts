import {
  type AnyScenario,
  defineScenario,
  type LabelPredicate,
  type Question,
  type ScenarioOf,
} from '#core/engine.ts';
import { simEngine } from '../engine/sim/engine.ts';
import { getPendingAction } from '../engine/sim/manual.ts';
import {
  createConfigSchema,
  describeSettings,
  nameTypedRun,
  switchStrategy,
} from '../engine/sim/settings.ts';
import { translateAction } from '../engine/sim/translate.ts';
import type { SimAction, SimEvent, SimState } from '../engine/sim/types.ts';

export type Label = LabelPredicate<SimState, SimAction, SimEvent>;
export type SimQuestion = Question<SimState, SimAction, SimEvent>;

type SimScenario = ScenarioOf<typeof simEngine>;
type Definition = Omit<SimScenario, 'engine' | 'seed' | 'labels' | 'load'> &
  Partial<Pick<SimScenario, 'seed' | 'labels'>> & {
    /** Whether the simulator's settings apply. The course must then suit any of them. */
    readonly hasSettings?: true;
  };

/** Frames that a reader's commands may add to a scenario's own. */
const MAX_MANUAL_FRAMES = 5000;

/**
 * Creates a scenario that the simulator can continue. Its own course ends at `maxFrames`, or at
 * the reader's first command; from then on the store only finishes each command.
 */
export function defineSimScenario({ hasSettings, ...definition }: Definition): AnyScenario {
  const { config, course, maxFrames, figures } = definition;
  return defineScenario(simEngine, {
    ...definition,
    ...(hasSettings && {
      configSchema: createConfigSchema(config),
      describeSettings: (own) => describeSettings(config, own),
      nameTypedRun: (own) => nameTypedRun(config, own),
      getContrast: (own) => switchStrategy(config, own),
      translateAction,
    }),
    course(state, context) {
      if (state.manual) return getPendingAction(state);
      return context.actionCount < maxFrames - 1 ? course(state, context) : null;
    },
    maxFrames: maxFrames + MAX_MANUAL_FRAMES,
    figures: [...figures, 'Simulator'],
  });
}

export const hasEvent =
  (kind: SimEvent['kind']): Label =>
  ({ events }) =>
    events.some((event) => event.kind === kind);

export const keepsTombstone: Label = ({ events }) =>
  events.some((e) => e.kind === 'merged' && e.last.fate.kept && e.last.entry.type === 'delete');

/** Matches a compaction that drops a tombstone because no older table needs it. */
export const dropsTombstone: Label = ({ events }) =>
  events.some(
    (e) => e.kind === 'merged' && !e.last.fate.kept && e.last.fate.why === 'tombstone-at-base',
  );
