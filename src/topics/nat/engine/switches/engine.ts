import * as v from 'valibot';
import type { ActionOf } from '#core/action.ts';
import { createEngineTables } from '#core/engine-tables.ts';
import { type ConnectionOutcome, simulateConnection } from '../connect.ts';
import type { EndpointDependence } from '../net/types.ts';
import { getDeviceBehavior, type PairConfig, type PeerId, withBehavior } from '../pair.ts';

/** Two routers with editable mapping and filtering. `path` is simulated again after each change. */
export interface SwitchesState {
  readonly config: PairConfig;
  readonly seed: number;
  readonly path: ConnectionOutcome['path'];
}

const SIDES = ['a', 'b'] as const;
const AXES = ['mapping', 'filtering'] as const;
const VALUES = [
  'endpoint-independent',
  'address-dependent',
  'address-and-port-dependent',
] as const satisfies readonly EndpointDependence[];

const setting = { side: v.picklist(SIDES), axis: v.picklist(AXES), to: v.picklist(VALUES) };
type Axis = (typeof AXES)[number];

interface SwitchesEvent {
  readonly kind: 'set';
  readonly side: PeerId;
  readonly axis: Axis;
  readonly to: EndpointDependence;
}

const { row, engine } = createEngineTables<PairConfig, SwitchesState, SwitchesEvent>();

/** Phrases that complete “A’s router …”. */
export const SETTING_LABELS: Readonly<Record<Axis, Readonly<Record<EndpointDependence, string>>>> =
  {
    mapping: {
      'endpoint-independent': 'uses one public port',
      'address-dependent': 'uses a port per address',
      'address-and-port-dependent': 'uses a port per destination',
    },
    filtering: {
      'endpoint-independent': 'accepts any source',
      'address-dependent': 'accepts known addresses',
      'address-and-port-dependent': 'accepts known addresses and ports',
    },
  };

export const getSetting = (
  { config }: SwitchesState,
  side: PeerId,
  axis: Axis,
): EndpointDependence => getDeviceBehavior(config, side)![axis];

const createState = (config: PairConfig, seed: number): SwitchesState => ({
  config,
  seed,
  path: simulateConnection(config, seed).path,
});

const formatRouter = (side: PeerId): string => `${side.toUpperCase()}’s router`;

export const switchesEngine = engine({
  init: createState,
  actions: {
    set: row(setting, {
      candidates: () =>
        SIDES.flatMap((side) => AXES.flatMap((axis) => VALUES.map((to) => ({ side, axis, to })))),
      refusal: (state, { side, axis, to }) =>
        getSetting(state, side, axis) === to
          ? `${formatRouter(side)} ${SETTING_LABELS[axis][to]} already.`
          : null,
      label: (_, { side, axis, to }) => `${formatRouter(side)} ${SETTING_LABELS[axis][to]}`,
      apply({ config, seed }, { side, axis, to }) {
        return {
          state: createState(withBehavior(config, side, { [axis]: to }), seed),
          events: [{ kind: 'set', side, axis, to }],
        };
      },
    }),
  },
  events: { set: { mark: ['A setting changes', 'ink'] } },
  stepSizes: { set: 'Setting' },
  caption({ path }, [event]) {
    const set = event
      ? `Now ${formatRouter(event.side)} ${SETTING_LABELS[event.axis][event.to]}. `
      : '';
    return `${set}${path === null || path === 'relayed' ? 'A and B cannot connect directly.' : 'A and B connect directly.'}`;
  },
});

export type SwitchesAction = ActionOf<typeof switchesEngine.actions>;
