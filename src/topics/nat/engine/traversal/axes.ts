import { getDeviceKind } from '../kinds.ts';
import type { DeviceBehavior, EndpointDependence, PortAllocation } from '../net/types.ts';
import { getDeviceBehavior, type PairConfig, type PeerId, withBehavior } from '../pair.ts';

/** The axes that a reader can set, each free of the others. RFC 4787 §4, §5. */
export type BehaviorAxis = 'mapping' | 'filtering' | 'ports' | 'input';

const DEPENDENCE_LABELS: Readonly<Record<EndpointDependence, string>> = {
  'endpoint-independent': 'endpoint-independent',
  'address-dependent': 'address-dependent',
  'address-and-port-dependent': 'address-and-port-dependent',
};
const PORT_LABELS: Readonly<Record<PortAllocation, string>> = {
  preserve: 'preserved',
  static: 'static, as in pf',
  sequential: 'sequential',
  random: 'random',
  linux: 'as on Linux',
};
const INPUT_LABELS: Readonly<Record<DeviceBehavior['input'], string>> = {
  drop: 'dropped',
  accept: 'accepted by the router',
  reject: 'rejected',
};

const INPUT_DESCRIPTIONS: Readonly<Record<string, string>> = {
  drop: 'drops unsolicited packets',
  accept: 'accepts unsolicited packets itself',
  reject: 'rejects unsolicited packets',
};

/** Title and value labels of each axis. */
export const AXES: Readonly<
  Record<
    BehaviorAxis,
    { readonly title: string; readonly values: Readonly<Record<string, string>> }
  >
> = {
  mapping: { title: 'Mapping', values: DEPENDENCE_LABELS },
  filtering: { title: 'Filtering', values: DEPENDENCE_LABELS },
  ports: { title: 'Public port', values: PORT_LABELS },
  input: { title: 'Unsolicited packets', values: INPUT_LABELS },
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

/** Describes each difference between a side's device and its kind: “has address-dependent filtering”. */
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
    case 'filtering':
      return `has ${label} ${axis}`;
    case 'ports':
      return value === 'linux'
        ? 'assigns ports as Linux does'
        : `uses ${value === 'static' ? value : label} ports`;
    case 'input':
      return INPUT_DESCRIPTIONS[value]!;
  }
}
