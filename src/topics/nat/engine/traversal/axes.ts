import { getDeviceKind } from '../kinds.ts';
import type { DeviceBehavior, EndpointDependence, PortAllocation } from '../net/types.ts';
import { getDeviceBehavior, type PairConfig, type PeerId, withBehavior } from '../pair.ts';

/** The axes that a reader can set, each free of the others. RFC 4787 §4, §5. */
export type BehaviorAxis = 'mapping' | 'filtering' | 'ports' | 'input';

const DEPENDENCE_LABELS: Readonly<Record<EndpointDependence, string>> = {
  'endpoint-independent': 'nothing',
  'address-dependent': 'address',
  'address-and-port-dependent': 'address and port',
};
const PORT_LABELS: Readonly<Record<PortAllocation, string>> = {
  preserve: 'the one inside',
  static: 'static, as in pf',
  sequential: 'the next one',
  random: 'a random one',
  linux: 'as Linux does',
};
const INPUT_LABELS: Readonly<Record<DeviceBehavior['input'], string>> = {
  drop: 'are dropped',
  accept: 'are its own',
  reject: 'are refused',
};

const INPUT_DESCRIPTIONS: Readonly<Record<string, string>> = {
  drop: 'drops packets for nobody',
  accept: 'takes packets for nobody as its own',
  reject: 'refuses packets for nobody, and says so',
};

/** Title and value labels of each axis. */
export const AXES: Readonly<
  Record<
    BehaviorAxis,
    { readonly title: string; readonly values: Readonly<Record<string, string>> }
  >
> = {
  mapping: { title: 'Port depends on', values: DEPENDENCE_LABELS },
  filtering: {
    title: 'Lets in',
    values: {
      'endpoint-independent': 'anybody',
      'address-dependent': 'by address',
      'address-and-port-dependent': 'by address and port',
    },
  },
  ports: { title: 'Port is', values: PORT_LABELS },
  input: { title: 'Packets for nobody', values: INPUT_LABELS },
};
const AXIS_IDS = Object.keys(AXES) as readonly BehaviorAxis[];

export interface AxisSetting {
  readonly side: PeerId;
  readonly axis: BehaviorAxis;
  readonly value: string;
}

/** Lists the axes that apply to a side's device; a firewall has no mapping or port policy. */
export function listEditableAxes(config: PairConfig, side: PeerId): readonly BehaviorAxis[] {
  const rules = getDeviceBehavior(config, side);
  // A phone’s translators have the axes that RFC 6146 gives them.
  if (!rules || (config.family === 'nat64' && side === 'a')) return [];
  return rules.translation === 'firewall' ? ['filtering', 'input'] : AXIS_IDS;
}

export const withAxis = <C extends PairConfig>(config: C, { side, axis, value }: AxisSetting): C =>
  withBehavior(config, side, { [axis]: value });

/** Describes each difference between a side's device and its kind: “lets in by address”. */
export function describeOverrides(config: PairConfig, side: PeerId): readonly string[] {
  const [own, kind] = [getDeviceBehavior(config, side), getDeviceKind(config[side]).rules];
  if (!own || !kind) return [];
  const changed = listEditableAxes(config, side).filter((axis) => own[axis] !== kind[axis]);
  return changed.map((axis) => describeAxisValue(axis, own[axis]));
}

function describeAxisValue(axis: BehaviorAxis, value: string): string {
  const label = AXES[axis].values[value];
  switch (axis) {
    case 'mapping':
      return value === 'endpoint-independent'
        ? 'keeps a socket’s port, whoever it sends to'
        : `gives a socket another port for each ${label}`;
    case 'filtering':
      return `lets in ${label}`;
    case 'ports':
      if (value === 'static') return 'has a static port: the one inside or none';
      return `takes ${value === 'linux' ? 'a port as Linux does' : `${label} as the port outside`}`;
    case 'input':
      return INPUT_DESCRIPTIONS[value]!;
  }
}
