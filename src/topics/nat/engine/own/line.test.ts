import { describe, expect, test } from 'vitest';
import { withCustomConfig } from '../../../../lab/engine.ts';
import { encodeRun, MAX_RUN_TEXT } from '../../../../lab/link.ts';
import { roundTripRun } from '../../../../lab/testing/round-trip.ts';
import { createMainRun } from '../../../../lab/timeline.ts';
import { yoursScenarios } from '../../yours-scenarios.ts';
import { connect } from '../connect.ts';
import { type PairConfig, pairWorld } from '../pair.ts';
import { deviceIn, gapsFor, PIECES, put, SLOTS, type Slot, without } from './line.ts';
import { PLACES, USUAL } from './places.ts';
import { settingsOf } from './settings.ts';

const lineOf = (config: PairConfig) => SLOTS.filter((slot) => deviceIn(config, slot));

const pieceOf = (id: string) => PIECES.find((piece) => piece.id === id)!;
const place = (id: string) => PLACES.find((each) => each.id === id)!.put;
const HOMES = place('home')(place('home')(USUAL, 'a'), 'b');
const wifi = pieceOf('same-wifi');
const TOGETHER = put(HOMES, wifi, gapsFor(HOMES, wifi)[0]!);
const path = (config: PairConfig) => connect(config, 7).path;

/** What a packet of A’s meets on its way out, by name. */
function way(config: PairConfig): readonly string[] {
  const { realms, hosts, devices } = pairWorld(config);
  const met: string[] = [];
  let realm = realms[hosts.a!.realm]!;
  while (realm.gateway) {
    const device = devices[realm.gateway]!;
    met.push(device.name);
    realm = realms[device.outside]!;
  }
  return met;
}

describe('a line of devices', () => {
  test('is in the order in which A’s packets meet them', () => {
    const office = pieceOf('office-firewall');
    const [inner, outer] = gapsFor(HOMES, office);
    expect(way(put(HOMES, office, inner!))).toEqual(['A’s office firewall', 'A’s home router']);
    expect(way(put(HOMES, office, outer!))).toEqual(['A’s home router', 'A’s office firewall']);
  });

  test('takes a device wherever a place is offered, and gives it back', () => {
    const lines = [HOMES, TOGETHER, place('server')(HOMES, 'a'), place('mobile-hard')(HOMES, 'b')];
    for (const before of lines) {
      for (const piece of PIECES) {
        for (const gap of gapsFor(before, piece)) {
          const after = put(before, piece, gap);
          expect(deviceIn(after, gap.slot)).toMatchObject({ name: piece.device.name });
          expect(Object.keys(pairWorld(after).devices).toSorted()).toEqual(
            lineOf(after).toSorted(),
          );
          expect(connect(after, 7).connected).toBe(true);
          if (piece.id !== 'same-wifi') expect(way(without(after, gap.slot))).toEqual(way(before));
        }
      }
    }
  });

  test('ends where there is no room', () => {
    const two = put(HOMES, pieceOf('hotspot'), gapsFor(HOMES, pieceOf('hotspot'))[0]!);
    const slots = (id: string) => gapsFor(two, pieceOf(id)).map(({ slot }) => slot);
    expect(slots('home-router')).toEqual(['carrier-b', 'nat-b']);
    expect(slots('phone-company')).toEqual(['carrier', 'carrier-b']);
    expect(slots('docker')).toEqual(['docker-a', 'docker-b']);
  });

  test('same Wi-Fi takes the internet out from between the two, and all that led there', () => {
    expect(lineOf(TOGETHER)).toEqual(['carrier']);
    expect(path(TOGETHER)).toBe('direct');
  });
});

test('whatever is on the line, a link holds it', async () => {
  const [scenario] = yoursScenarios;
  let lines: readonly PairConfig[] = [HOMES];
  for (const piece of PIECES) {
    lines = lines.flatMap((line) => [
      line,
      ...gapsFor(line, piece).map((gap) => put(line, piece, gap)),
    ]);
  }
  const switched = lines.flatMap((line) =>
    lineOf(line).flatMap((slot) =>
      settingsOf(line, slot).map(({ choices }) => choices.at(-1)!.config),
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
  const set = (config: PairConfig, slot: Slot, title: string, words: string) =>
    settingsOf(config, slot)
      .find((setting) => setting.title === title)!
      .choices.find((choice) => choice.words === words)!.config;

  test('each says how it is set, and sets nothing else', () => {
    const phone = place('mobile-hard')(HOMES, 'b');
    const cases = [HOMES, phone, TOGETHER, place('office')(HOMES, 'a')];
    for (const config of cases) {
      for (const slot of lineOf(config)) {
        const chosen = (of: PairConfig) =>
          settingsOf(of, slot).map(({ choices }) => choices.findIndex(({ now }) => now));
        const before = chosen(config);
        for (const [i, { choices }] of settingsOf(config, slot).entries()) {
          for (const [j, choice] of choices.entries()) {
            expect(chosen(choice.config)).toEqual(before.with(i, j));
          }
        }
      }
    }
  });

  test('a phone company that has one port for all is met, and one for each peer is not', () => {
    const phone = place('mobile-hard')(HOMES, 'b');
    expect(path(phone)).toBe('relayed');
    expect(path(set(phone, 'carrier-b', 'Port outside', 'one for all'))).toBe('punched');
    expect(path(set(phone, 'nat-a', 'Lets in', 'that address'))).toBe('punched');
    expect(path(set(phone, 'nat-a', 'Gives out ports when asked', 'yes'))).toBe('direct');
    expect(path(set(phone, 'nat-a', 'A port forwarded to A', 'yes'))).toBe('direct');
  });

  test('a row that is over after 30 s does not outlive a silence', () => {
    const later = (config: PairConfig) => connect(config, 7).afterPause;
    expect(later(HOMES)).toBe('heard');
    expect(later(set(HOMES, 'nat-b', 'Shuts after silence of', '30 s'))).toBe('lost');
  });

  test('two customers of one phone company meet if it turns their packets round', () => {
    const phone = pieceOf('phone-company');
    const one = put(HOMES, phone, { slot: 'carrier', pushes: false });
    const easy = set(one, 'carrier', 'Port outside', 'one for all');
    expect(path(easy)).toBe('relayed');
    expect(path(set(easy, 'carrier', 'Two of its own customers can meet', 'yes'))).toBe('punched');
  });
});
