import { describe, expect, test } from 'vitest';
import { simulateConnection } from './connect.ts';
import { discoverBehavior } from './discovery/discover.ts';
import { DEFAULT_PAIR } from './pair.ts';
import { applyPreset, getPreset, PRESETS, type PresetId } from './presets.ts';

const path = (a: PresetId, b: PresetId) =>
  simulateConnection(applyPreset(applyPreset({ ...DEFAULT_PAIR, relay: true }, 'a', a), 'b', b), 7)
    .path;

test('each preset has a unique ID, evidence and a source', () => {
  expect(new Set(PRESETS.map(({ id }) => id)).size).toBe(PRESETS.length);
  for (const { says: description, source } of PRESETS) {
    expect(description).toMatch(/^[A-Z“].*[.”]$/);
    expect(source).toMatch(/\w\/\w|https:/);
  }
});

describe('presets match user reports', () => {
  test('consoles: strict meets only open, moderate meets open and moderate', () => {
    // Xbox Live’s table, as support.thebehemoth.com repeats it.
    const meet = (a: PresetId, b: PresetId) => path(a, b) !== 'relayed';
    expect(meet('console-open', 'console-strict')).toBe(true);
    expect(meet('console-open', 'console-moderate')).toBe(true);
    expect(meet('console-moderate', 'console-moderate')).toBe(true);
    expect(meet('console-moderate', 'console-strict')).toBe(false);
    expect(meet('console-strict', 'console-strict')).toBe(false);
  });
  test('pfSense: relayed as delivered, direct with a static port or endpoint-independent', () => {
    // tailscale/tailscale#864, #18035.
    expect(path('pfsense', 'openwrt')).toBe('relayed');
    expect(path('pfsense-static-port', 'openwrt')).toBe('punched');
    expect(path('pfsense-endpoint-independent', 'openwrt')).toBe('punched');
    expect(path('opnsense', 'openwrt')).toBe('relayed');
  });
  test('a phone: by its carrier', () => {
    expect(path('mobile-easy', 'openwrt')).toBe('punched');
    expect(path('mobile-hard', 'openwrt')).toBe('relayed');
  });
  test('OpenWrt: independent mapping, port-dependent filter', () => {
    // openwrt/openwrt#7021 has the answer of a tester.
    const { kind, rules } = getPreset('openwrt');
    expect(discoverBehavior(kind, 7, { rules: rules ?? {} })).toMatchObject({
      mapping: 'endpoint-independent',
      filtering: 'address-and-port-dependent',
    });
  });
});
