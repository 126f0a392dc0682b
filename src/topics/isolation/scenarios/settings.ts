import type { ScenarioOf } from '#core/engine.ts';
import { getLevelTitle } from '../engine/display/level-names.ts';
import { explorationSchema } from '../engine/exploration/setup.ts';
import { findSimilarOrder } from '../engine/interleavings.ts';
import { canRun, type SimulatorState, type simulatorEngine } from '../engine/simulator/engine.ts';
import {
  analyzeSetup,
  describeSql,
  type Setup,
  setupSchema,
  toTypedConfig,
} from '../engine/simulator/setup.ts';
import { isFinished } from '../engine/state.ts';
import { findSystem } from '../engine/systems/levels.ts';

/** How a preset repeats its statements on another database, at another level or with a fix. */

const countSent = ({ database }: SimulatorState, txn: number): number =>
  database.sendOrder.filter((each) => each === txn).length;

/** Adds the refusals to a stored setup of typed SQL. Loads the SQL parser. */
export async function addRefusals(setup: Setup): Promise<ReturnType<typeof toTypedConfig>> {
  const own = setup.own!;
  if (!own.script) return toTypedConfig(setup);
  const { listRefusals } = await import('../paste/sql/typed/refusals.ts');
  return toTypedConfig({ ...setup, own: { ...own, refusals: listRefusals(own) } });
}

/** `comparesLevels`: whether the preset's course goes on to other levels. */
export const defineSettings = (
  order: string,
  comparesLevels: boolean,
): Partial<ScenarioOf<typeof simulatorEngine>> => ({
  configSchema: setupSchema,
  configInputs: { schema: explorationSchema, compute: addRefusals },
  // Links of 0.6.0 and before can go on past a refusal, or retry after a duplicate key.
  isObsolete({ at, action }, frames) {
    const { type, txn } = Object(action);
    const state = frames[at]?.state;
    return (
      Boolean(frames[0]!.state.setup.own) && (!state || (type === 'run' && !canRun(state, txn)))
    );
  },
  keepsPressOrder: true,
  describeSettings: (setup) => [
    describeSql(setup),
    findSystem(setup.system)!.title,
    `${getLevelTitle(setup.system, setup.level)}${setup.hasOwnSettings ? ' only' : ''}`,
    setup.again ? 'With retries' : 'No retries',
  ],
  settingActions: {
    types: ['configure'],
    toConfig: ({ setup, plan }) =>
      setup.own
        ? toTypedConfig(setup)
        : {
            ...setup,
            ...(plan.length > 0 && { order }),
            ...(comparesLevels && { hasOwnSettings: true }),
          },
  },
  // A fix can add or remove statements.
  translateAction: (action, _, { setup }) =>
    action.type === 'select'
      ? { ...action, order: findSimilarOrder(analyzeSetup(setup).outcomes, action.order) }
      : action,
  hasReached(state, { action, state: earlier }) {
    if (action?.type !== 'run') return null;
    const { txn } = action;
    if (countSent(state, txn) >= countSent(earlier, txn)) return true;
    const session = state.database.txns[txn]!;
    // An abort prevents the statement, whereas an early commit means that a fix has removed it.
    return session.status === 'aborted' ? null : isFinished(session);
  },
});
