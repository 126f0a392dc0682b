import * as v from 'valibot';
import { actionSchema, type Immutable } from '../../../../lab/action.ts';
import { defineEngine } from '../../../../lab/engine.ts';
import { type Trial, wholeOf } from '../trial/engine.ts';
import { bestOf, changesOf, compared, scoreOf } from './changes.ts';

const actions = v.variant('type', [actionSchema('change', { to: v.string() })]);
export type MendAction = Immutable<v.InferOutput<typeof actions>>;

export interface MendState {
  readonly trial: Trial;
  /** The changes that were tried, each by itself, the last one last. */
  readonly tried: readonly string[];
}

type MendEvent = { readonly kind: 'mended' | 'tried' };

/** What the consoles send now. */
export const shownIn = ({ trial, tried }: MendState): Trial =>
  changesOf(trial).find(({ id }) => id === tried.at(-1))?.trial ?? trial;

export const isMended = ({ trial, tried }: MendState): boolean =>
  bestOf(trial).includes(tried.at(-1) ?? '');

function outcomeOf(trial: Trial): string {
  const { well, orders, waits } = scoreOf(trial);
  const { tally } = wholeOf(trial);
  const wrong = tally.wrong.state + tally.wrong.reads;
  const ends = [
    wrong > 0 ? `${wrong} go wrong` : '',
    tally.aborts > 0 ? `${tally.aborts} end with an error` : '',
    waits > 0 ? `somebody waits in ${waits}` : '',
  ].filter(Boolean);
  const rest = ends.length > 0 ? `; ${ends.join(', and ')}` : '';
  return `${well === orders ? 'All' : `${well} of`} ${orders} orders end well${rest}.`;
}

/** One thing may be changed about two transactions; whoever was wrong tries another from the start. */
export const mendEngine = defineEngine<Trial, MendState, MendAction, MendEvent>({
  actions,
  init: (trial) => ({ trial, tried: [] }),
  enabled: ({ trial, tried }) =>
    changesOf(trial).flatMap(({ id }) => (tried.includes(id) ? [] : [{ type: 'change', to: id }])),
  refusalReason({ trial, tried }, { to }) {
    if (tried.includes(to)) return 'You have tried that already.';
    return changesOf(trial).some(({ id }) => id === to) ? null : 'Nobody can change that here.';
  },
  step({ trial, tried }, { to }) {
    const state = { trial, tried: [...tried, to] };
    return { state, events: [{ kind: isMended(state) ? 'mended' : 'tried' }] };
  },
  caption(state) {
    const { trial, tried } = state;
    if (tried.length === 0) return outcomeOf(trial);
    const said = outcomeOf(shownIn(state));
    if (isMended(state)) return `${said} No other single change does better.`;
    const helps = compared(scoreOf(shownIn(state)), scoreOf(trial)) > 0;
    return `${said} ${helps ? 'Another change does better.' : 'That is no better than before.'}`;
  },
  describe: ({ trial }, { to }) => changesOf(trial).find(({ id }) => id === to)?.title ?? to,
  invariants: {},
  markKinds: [
    { id: 'tried', label: 'a change', tone: 'soft' },
    { id: 'mended', label: 'the best one', tone: 'fresh' },
  ],
  markKind: ([event]) => event?.kind ?? null,
  stepSizes: [{ id: 'change', label: 'Change' }],
  stepSize: () => 0,
});
