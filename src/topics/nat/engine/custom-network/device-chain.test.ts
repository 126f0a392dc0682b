import { describe, expect, test } from 'vitest';
import { withCustomConfig } from '#core/engine.ts';
import { encodeRun, MAX_RUN_TEXT } from '#core/link.ts';
import { roundTripRun } from '#core/testing/round-trip.ts';
import { createMainRun } from '#core/timeline.ts';
import { customNetworkScenarios } from '../../scenarios/custom-network.ts';
import { simulateConnection } from '../connect.ts';
import type { PairConfig } from '../pair.ts';
import { buildPairTopology } from '../pair-topology.ts';
import {
  DEVICE_OPTIONS,
  DEVICE_SLOTS,
  type DeviceSlot,
  getDevice,
  insertDevice,
  listInsertionPoints,
  removeDevice,
} from './device-chain.ts';
import { HOST_LOCATIONS, TYPICAL_PAIR } from './locations.ts';
import { listDeviceSettings } from './settings.ts';

const listOccupiedSlots = (config: PairConfig) =>
  DEVICE_SLOTS.filter((slot) => getDevice(config, slot));

const pieceOf = (id: string) => DEVICE_OPTIONS.find((piece) => piece.id === id)!;
const place = (id: string) => HOST_LOCATIONS.find((each) => each.id === id)!.applyTo;
const HOMES = place('home')(place('home')(TYPICAL_PAIR, 'a'), 'b');
const wifi = pieceOf('same-wifi');
const TOGETHER = insertDevice(HOMES, wifi, listInsertionPoints(HOMES, wifi)[0]!);
const path = (config: PairConfig) => simulateConnection(config, 7).path;

function listDevicesFromA(config: PairConfig): readonly string[] {
  const { realms, hosts, devices } = buildPairTopology(config);
  const met: string[] = [];
  let realm = realms[hosts.a!.realm]!;
  while (realm.gateway) {
    const device = devices[realm.gateway]!;
    met.push(device.name);
    realm = realms[device.outsideRealm]!;
  }
  return met;
}

describe('a line of devices', () => {
  test('is in the order in which A’s packets meet them', () => {
    const office = pieceOf('office-firewall');
    const [inner, outer] = listInsertionPoints(HOMES, office);
    expect(listDevicesFromA(insertDevice(HOMES, office, inner!))).toEqual([
      'A’s office firewall',
      'A’s home router',
    ]);
    expect(listDevicesFromA(insertDevice(HOMES, office, outer!))).toEqual([
      'A’s home router',
      'A’s office firewall',
    ]);
  });

  test('takes a device wherever a place is offered, and gives it back', () => {
    const lines = [HOMES, TOGETHER, place('server')(HOMES, 'a'), place('mobile-hard')(HOMES, 'b')];
    for (const before of lines) {
      for (const piece of DEVICE_OPTIONS) {
        for (const gap of listInsertionPoints(before, piece)) {
          const after = insertDevice(before, piece, gap);
          expect(getDevice(after, gap.slot)).toMatchObject({ name: piece.device.name });
          expect(Object.keys(buildPairTopology(after).devices).toSorted()).toEqual(
            listOccupiedSlots(after).toSorted(),
          );
          expect(simulateConnection(after, 7).connected).toBe(true);
          if (piece.id !== 'same-wifi')
            expect(listDevicesFromA(removeDevice(after, gap.slot))).toEqual(
              listDevicesFromA(before),
            );
        }
      }
    }
  });

  test('ends where there is no room', () => {
    const two = insertDevice(
      HOMES,
      pieceOf('hotspot'),
      listInsertionPoints(HOMES, pieceOf('hotspot'))[0]!,
    );
    const slots = (id: string) => listInsertionPoints(two, pieceOf(id)).map(({ slot }) => slot);
    expect(slots('home-router')).toEqual(['carrier-b', 'nat-b']);
    expect(slots('phone-company')).toEqual(['carrier', 'carrier-b']);
    expect(slots('docker')).toEqual(['docker-a', 'docker-b']);
  });

  test('same Wi-Fi takes the internet out from between the two, and all that led there', () => {
    expect(listOccupiedSlots(TOGETHER)).toEqual(['carrier']);
    expect(path(TOGETHER)).toBe('direct');
  });
});

test('every device chain survives a link round trip', async () => {
  const [scenario] = customNetworkScenarios;
  let lines: readonly PairConfig[] = [HOMES];
  for (const piece of DEVICE_OPTIONS) {
    lines = lines.flatMap((line) => [
      line,
      ...listInsertionPoints(line, piece).map((gap) => insertDevice(line, piece, gap)),
    ]);
  }
  const switched = lines.flatMap((line) =>
    listOccupiedSlots(line).flatMap((slot) =>
      listDeviceSettings(line, slot).map(({ choices }) => choices.at(-1)!.config),
    ),
  );
  const all = [...lines, ...switched];
  for (const config of all.filter((_, i) => i % Math.ceil(all.length / 200) === 0)) {
    const run = createMainRun(withCustomConfig(scenario!, { ...config, until: 600_000 }));
    const text = encodeRun(run);
    expect(text.length).toBeLessThan(MAX_RUN_TEXT);
    expect(await roundTripRun(scenario!, run)).toEqual(run);
  }
});

describe('the switches of a device', () => {
  const set = (config: PairConfig, slot: DeviceSlot, title: string, words: string) =>
    listDeviceSettings(config, slot)
      .find((setting) => setting.title === title)!
      .choices.find((choice) => choice.label === words)!.config;

  test('each choice changes only its own setting', () => {
    const phone = place('mobile-hard')(HOMES, 'b');
    const cases = [HOMES, phone, TOGETHER, place('office')(HOMES, 'a')];
    for (const config of cases) {
      for (const slot of listOccupiedSlots(config)) {
        const chosen = (of: PairConfig) =>
          listDeviceSettings(of, slot).map(({ choices }) =>
            choices.findIndex(({ isSelected }) => isSelected),
          );
        const before = chosen(config);
        for (const [i, { choices }] of listDeviceSettings(config, slot).entries()) {
          for (const [j, choice] of choices.entries()) {
            expect(chosen(choice.config)).toEqual(before.with(i, j));
          }
        }
      }
    }
  });

  test('hole punching passes an easy carrier NAT, but not a symmetric one', () => {
    const phone = place('mobile-hard')(HOMES, 'b');
    expect(path(phone)).toBe('relayed');
    expect(path(set(phone, 'carrier-b', 'Public port', 'fixed (easy)'))).toBe('punched');
    expect(path(set(phone, 'nat-a', 'Accepts', 'known address'))).toBe('punched');
    expect(path(set(phone, 'nat-a', 'Port mapping (UPnP, PCP)', 'yes'))).toBe('direct');
    expect(path(set(phone, 'nat-a', 'Port forwarding to A', 'yes'))).toBe('direct');
  });

  test('a 30 s mapping timeout does not survive the idle phase', () => {
    const later = (config: PairConfig) => simulateConnection(config, 7).afterPause;
    expect(later(HOMES)).toBe('heard');
    expect(later(set(HOMES, 'nat-b', 'Idle timeout', '30 s'))).toBe('lost');
  });

  test('two customers of one CGN connect if it hairpins', () => {
    const phone = pieceOf('phone-company');
    const one = insertDevice(HOMES, phone, { slot: 'carrier', displaces: false });
    const easy = set(one, 'carrier', 'Public port', 'fixed (easy)');
    expect(path(easy)).toBe('relayed');
    expect(path(set(easy, 'carrier', 'Hairpinning', 'yes'))).toBe('punched');
  });
});
