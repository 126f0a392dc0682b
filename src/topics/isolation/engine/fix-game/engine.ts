import * as v from 'valibot';
import { actionSchema, type Immutable } from '#core/action.ts';
import { defineEngine } from '#core/engine.ts';
import { type Exploration, exploreAll } from '../exploration/engine.ts';
import { compareScores, computeScore, listBestFixIds, listFixOptions } from './options.ts';

const actions = v.variant('type', [actionSchema('change', { to: v.string() })]);
/** Action that tries the fix with the ID `to`. */
export type FixAction = Immutable<v.InferOutput<typeof actions>>;

export interface FixState {
  readonly exploration: Exploration;
  /** Fixes tried so far, oldest first. Each applies to the original transactions. */
  readonly triedFixIds: readonly string[];
}

type FixEvent = { readonly kind: 'mended' | 'tried' };

/** Returns the exploration with the latest fix, or the original before any is tried. */
export const applyLatestFix = ({ exploration, triedFixIds }: FixState): Exploration =>
  listFixOptions(exploration).find(({ id }) => id === triedFixIds.at(-1))?.exploration ??
  exploration;

/** Whether the latest fix tried has the best score. */
export const hasBestFix = ({ exploration, triedFixIds }: FixState): boolean =>
  listBestFixIds(exploration).includes(triedFixIds.at(-1) ?? '');

function describeScore(exploration: Exploration): string {
  const { successes, orders, waits } = computeScore(exploration);
  const { tally } = exploreAll(exploration);
  const wrong = tally.wrong.state + tally.wrong.reads;
  const clauses = [
    wrong > 0 ? `${wrong} go wrong` : '',
    tally.aborts > 0 ? `${tally.aborts} end with an error` : '',
    waits > 0 ? `somebody waits in ${waits}` : '',
  ].filter(Boolean);
  const rest = clauses.length > 0 ? `; ${clauses.join(', and ')}` : '';
  return `${successes === orders ? 'All' : `${successes} of`} ${orders} orders end well${rest}.`;
}

/** Engine of the game in which the player looks for the best single fix for two transactions. */
export const fixEngine = defineEngine<Exploration, FixState, FixAction, FixEvent>({
  actions,
  init: (exploration) => ({ exploration, triedFixIds: [] }),
  enabled: ({ exploration, triedFixIds }) =>
    listFixOptions(exploration).flatMap(({ id }) =>
      triedFixIds.includes(id) ? [] : [{ type: 'change', to: id }],
    ),
  refusalReason({ exploration, triedFixIds }, { to }) {
    if (triedFixIds.includes(to)) return 'You have tried that already.';
    return listFixOptions(exploration).some(({ id }) => id === to)
      ? null
      : 'Nobody can change that here.';
  },
  step({ exploration, triedFixIds }, { to }) {
    const state = { exploration, triedFixIds: [...triedFixIds, to] };
    return { state, events: [{ kind: hasBestFix(state) ? 'mended' : 'tried' }] };
  },
  caption(state) {
    const { exploration, triedFixIds } = state;
    if (triedFixIds.length === 0) return describeScore(exploration);
    const summary = describeScore(applyLatestFix(state));
    if (hasBestFix(state)) return `${summary} No other single change does better.`;
    const helps = compareScores(computeScore(applyLatestFix(state)), computeScore(exploration)) > 0;
    return `${summary} ${helps ? 'Another change does better.' : 'That is no better than before.'}`;
  },
  describe: ({ exploration }, { to }) =>
    listFixOptions(exploration).find(({ id }) => id === to)?.title ?? to,
  invariants: {},
  markKinds: [
    { id: 'tried', label: 'a change', tone: 'soft' },
    { id: 'mended', label: 'the best one', tone: 'fresh' },
  ],
  markKind: ([event]) => event?.kind ?? null,
  stepSizes: [{ id: 'change', label: 'Change' }],
  stepSize: () => 0,
});
