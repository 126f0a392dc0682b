import * as v from 'valibot';
import type { ActionOf } from '../../../../lab/action.ts';
import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { connect, type Outcome } from '../connect.ts';
import type { Dependence } from '../net/types.ts';
import { type PairConfig, rulesOf, type SideId, withRules } from '../pair.ts';

/** Two routers whose switches can be set; after each, the two machines behind them try again. */
export interface SwitchesState {
  readonly config: PairConfig;
  readonly seed: number;
  readonly way: Outcome['path'];
}

const SIDES = ['a', 'b'] as const;
const AXES = ['mapping', 'filtering'] as const;
const VALUES = [
  'endpoint-independent',
  'address-dependent',
  'address-and-port-dependent',
] as const satisfies readonly Dependence[];

const setting = { side: v.picklist(SIDES), axis: v.picklist(AXES), to: v.picklist(VALUES) };
type Axis = (typeof AXES)[number];

interface SwitchesEvent {
  readonly kind: 'set';
  readonly side: SideId;
  readonly axis: Axis;
  readonly to: Dependence;
}

const { row, engine } = createEngineTables<PairConfig, SwitchesState, SwitchesEvent>();

/** What a setting does, after “A’s router”. */
export const SAYS: Readonly<Record<Axis, Readonly<Record<Dependence, string>>>> = {
  mapping: {
    'endpoint-independent': 'has one port for everybody',
    'address-dependent': 'has a port for each address',
    'address-and-port-dependent': 'has another port for each',
  },
  filtering: {
    'endpoint-independent': 'lets in anybody',
    'address-dependent': 'lets in known addresses',
    'address-and-port-dependent': 'lets in known addresses and ports',
  },
};

export const settingOf = ({ config }: SwitchesState, side: SideId, axis: Axis): Dependence =>
  rulesOf(config, side)![axis];

const began = (config: PairConfig, seed: number): SwitchesState => ({
  config,
  seed,
  way: connect(config, seed).path,
});

const routerOf = (side: SideId): string => `${side.toUpperCase()}’s router`;

export const switchesEngine = engine({
  init: began,
  actions: {
    set: row(setting, {
      candidates: () =>
        SIDES.flatMap((side) => AXES.flatMap((axis) => VALUES.map((to) => ({ side, axis, to })))),
      refusal: (state, { side, axis, to }) =>
        settingOf(state, side, axis) === to ? `${routerOf(side)} ${SAYS[axis][to]} already.` : null,
      label: (_, { side, axis, to }) => `${routerOf(side)} ${SAYS[axis][to]}`,
      apply({ config, seed }, { side, axis, to }) {
        return {
          state: began(withRules(config, side, { [axis]: to }), seed),
          events: [{ kind: 'set', side, axis, to }],
        };
      },
    }),
  },
  events: { set: { mark: ['A switch is set', 'ink'] } },
  stepSizes: { set: 'Switch' },
  caption({ way }, [event]) {
    const set = event ? `Now ${routerOf(event.side)} ${SAYS[event.axis][event.to]}. ` : '';
    return `${set}${way === null || way === 'relayed' ? 'A and B do not get through to each other.' : 'A and B get through.'}`;
  },
});

export type SwitchesAction = ActionOf<typeof switchesEngine.actions>;
