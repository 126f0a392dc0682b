import type { DeviceSpec, PairConfig, PeerId, UpstreamDevices } from '../pair.ts';
import { getPreset, toDeviceSpec } from '../presets.ts';

/**
 * Positions in the chain of devices from A to B, which is an editable view of a `PairConfig`. Each
 * slot is named after the device's ID in the topology.
 */
export const DEVICE_SLOTS = [
  'docker-a',
  'nat-a',
  'carrier-a',
  'carrier',
  'carrier-b',
  'nat-b',
  'docker-b',
] as const;
export type DeviceSlot = (typeof DEVICE_SLOTS)[number];

const SIDES = ['a', 'b'] as const;

/** Returns `null` for the shared slot in the middle. */
export const getSlotSide = (slot: DeviceSlot): PeerId | null =>
  slot === 'carrier' ? null : slot.endsWith('a') ? 'a' : 'b';

const DOCKER: DeviceSpec = { kind: 'linux-open', name: 'Docker bridge' };

/** Returns `null` for an empty slot. */
export function getDevice(config: PairConfig, slot: DeviceSlot): DeviceSpec | null {
  const side = getSlotSide(slot);
  if (!side) return config.carriers.shared ?? null;
  if (slot.startsWith('docker')) return config.containers.includes(side) ? DOCKER : null;
  if (slot.startsWith('carrier')) return config.carriers[side] ?? null;
  const kind = config[side];
  return kind === 'none' ? null : { kind, rules: config.rules?.[side], name: config.names?.[side] };
}

export function withDevice(
  config: PairConfig,
  slot: DeviceSlot,
  device: DeviceSpec | null,
): PairConfig {
  const side = getSlotSide(slot);
  const others = (sides: readonly PeerId[]) => sides.filter((other) => other !== side);
  if (side && slot.startsWith('docker')) {
    const containers = others(config.containers);
    return { ...config, containers: device ? [...containers, side] : containers };
  }
  if (side && slot.startsWith('nat')) {
    return {
      ...config,
      [side]: device?.kind ?? 'none',
      rules: { ...config.rules, [side]: device?.rules ?? {} },
      names: { ...config.names, [side]: device?.name },
      portMapping: others(config.portMapping),
      forwards: others(config.forwards),
    };
  }
  const { [side ?? 'shared']: _, ...rest } = config.carriers;
  const carriers: UpstreamDevices = device ? { ...rest, [side ?? 'shared']: device } : rest;
  // Host candidates only help peers that share a network.
  return { ...config, carriers, offersHost: carriers.shared !== undefined };
}

/** Device that a reader can add to the chain. */
export interface DeviceOption {
  readonly id: string;
  readonly title: string;
  /** Allowed position: on the host, in a peer's own network, upstream of it, or shared by both. */
  readonly placement: 'machine' | 'side' | 'beyond' | 'middle';
  readonly device: DeviceSpec;
}

const defineOption = (
  id: string,
  title: string,
  placement: DeviceOption['placement'],
  device: DeviceSpec = { kind: 'linux', name: title },
): DeviceOption => ({ id, title, placement, device });

export const DEVICE_OPTIONS: readonly DeviceOption[] = [
  defineOption('home-router', 'home router', 'side'),
  defineOption('docker', 'Docker', 'machine', DOCKER),
  defineOption('office-firewall', 'office firewall', 'side', {
    kind: 'udp-blocked',
    name: 'office firewall',
  }),
  defineOption('phone-company', 'mobile carrier', 'beyond', toDeviceSpec(getPreset('mobile-hard'))),
  defineOption('hotspot', 'phone’s hotspot', 'side'),
  defineOption('cloud-gateway', 'cloud gateway', 'beyond', {
    ...toDeviceSpec(getPreset('aws-nat-gateway')),
    name: 'cloud gateway',
  }),
  defineOption('same-wifi', 'same Wi-Fi', 'middle', {
    kind: 'linux',
    name: 'Wi-Fi router',
    own: true,
  }),
];

/** Slot for a new device, and whether its present occupant moves one slot outward. */
export interface InsertionPoint {
  readonly slot: DeviceSlot;
  readonly displaces: boolean;
}

/** Lists the positions at which a device fits, from A to B. */
export function listInsertionPoints(
  config: PairConfig,
  { placement }: DeviceOption,
): readonly InsertionPoint[] {
  const free = (slot: DeviceSlot): readonly InsertionPoint[] =>
    getDevice(config, slot) ? [] : [{ slot, displaces: false }];
  switch (placement) {
    case 'machine':
      return [...free('docker-a'), ...free('docker-b')];
    case 'middle':
      return free('carrier');
    case 'beyond':
      // A carrier does not stand between a machine and its Wi-Fi.
      if (config.carriers.shared?.own) return [];
      return [...free('carrier-a'), ...free('carrier'), ...free('carrier-b')];
    case 'side':
      return SIDES.flatMap((side) => {
        const [own, next] = [free(`nat-${side}`), free(`carrier-${side}`)];
        if (own.length > 0 || next.length === 0) return own;
        const inner: InsertionPoint = { slot: `nat-${side}`, displaces: true };
        return side === 'a' ? [inner, ...next] : [...next, inner];
      });
  }
}

export function insertDevice(
  config: PairConfig,
  { placement, device }: DeviceOption,
  { slot, displaces }: InsertionPoint,
): PairConfig {
  const side = getSlotSide(slot);
  if (placement === 'middle')
    return withDevice(clearSide(clearSide(config, 'a'), 'b'), slot, device);
  if (!side || placement !== 'side') return withDevice(config, slot, device);
  const next: DeviceSlot = `carrier-${side}`;
  const moved = displaces
    ? withDevice(config, next, { ...getDevice(config, slot)!, own: true })
    : config;
  return withDevice(moved, slot, slot === next ? { ...device, own: true } : device);
}

/** Empties a slot. A peer's second router then becomes its first. */
export function removeDevice(config: PairConfig, slot: DeviceSlot): PairConfig {
  const left = withDevice(config, slot, null);
  const side = getSlotSide(slot);
  if (!side || getDevice(left, `nat-${side}`)) return left;
  const next = left.carriers[side];
  if (!next?.own) return left;
  const { own, ...device } = next;
  return withDevice(withDevice(left, `carrier-${side}`, null), `nat-${side}`, device);
}

/** Removes all devices of one side. */
export const clearSide = (config: PairConfig, side: PeerId): PairConfig =>
  DEVICE_SLOTS.filter((slot) => getSlotSide(slot) === side).reduce(
    (left, slot) => withDevice(left, slot, null),
    config,
  );

/** Copies one side's devices, port mappings and forwards from another configuration. */
export function copySide(config: PairConfig, from: PairConfig, side: PeerId): PairConfig {
  const placed = DEVICE_SLOTS.filter((slot) => getSlotSide(slot) === side).reduce(
    (left, slot) => withDevice(left, slot, getDevice(from, slot)),
    config,
  );
  const mergeSides = (key: 'portMapping' | 'forwards') => [
    ...placed[key].filter((other) => other !== side),
    ...from[key].filter((other) => other === side),
  ];
  return { ...placed, portMapping: mergeSides('portMapping'), forwards: mergeSides('forwards') };
}
