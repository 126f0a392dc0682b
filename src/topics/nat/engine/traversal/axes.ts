import { getDeviceKind } from '../kinds.ts';
import type { DeviceBehavior } from '../net/types.ts';
import { getDeviceBehavior, type PairConfig, type PeerId, withBehavior } from '../pair.ts';

/** The axes that a reader can set, each free of the others. RFC 4787 §4, §5. */
export type BehaviorAxis = 'mapping' | 'filtering' | 'ports' | 'input';

const INPUT_DESCRIPTIONS: Readonly<Record<string, string>> = {
  drop: 'drops unsolicited packets',
  accept: 'accepts unsolicited packets itself',
  reject: 'rejects unsolicited packets',
};

const AXIS_IDS: readonly BehaviorAxis[] = ['mapping', 'filtering', 'ports', 'input'];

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

/** Describes each axis that a set of rules has, like `describeOverrides`. */
export const describeAxes = (rules: Partial<DeviceBehavior>): readonly string[] =>
  AXIS_IDS.flatMap((axis) => (rules[axis] ? describeAxisValue(axis, rules[axis]) : []));

function describeAxisValue(axis: BehaviorAxis, value: string): string {
  switch (axis) {
    case 'mapping':
    case 'filtering':
      return `has ${value} ${axis}`;
    case 'ports':
      return value === 'linux'
        ? 'assigns ports as Linux does'
        : `uses ${value === 'preserve' ? 'preserved' : value} ports`;
    case 'input':
      return INPUT_DESCRIPTIONS[value]!;
  }
}
