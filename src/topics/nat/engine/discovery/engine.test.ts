import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { findViolation } from '#core/engine.ts';
import { scaleRuns } from '#core/testing/thorough.ts';
import { DEVICE_KIND_IDS, type DeviceKindId } from '../kinds.ts';
import { discoverBehavior, getDiscoveryClient } from './discover.ts';
import { type DiscoveryAction, discoveryEngine } from './engine.ts';
import { inferBehavior } from './tests.ts';
import { DEFAULT_DISCOVERY, type DiscoveryConfig } from './topology.ts';
import type { DiscoveryEvent, DiscoveryState } from './types.ts';

const SEED = 20_261_123;

interface Frame {
  readonly state: DiscoveryState;
  readonly events: readonly DiscoveryEvent[];
  readonly caption: string;
}

function playToEnd(config: DiscoveryConfig, seed = SEED): readonly Frame[] {
  let state = discoveryEngine.init(config, seed);
  const frames: Frame[] = [{ state, events: [], caption: discoveryEngine.caption(state, []) }];
  while (discoveryEngine.refusalReason(state, { type: 'next' }) === null) {
    const { state: next, events } = discoveryEngine.step(state, { type: 'next' });
    state = next;
    frames.push({ state, events, caption: discoveryEngine.caption(state, events) });
  }
  return frames;
}
const behind = (kind: DeviceKindId, more: Partial<DiscoveryConfig> = {}) =>
  playToEnd({ ...DEFAULT_DISCOVERY, kind, ...more });
const hasCaption = (frames: readonly Frame[], pattern: RegExp) =>
  frames.some((f) => pattern.test(f.caption));

describe('captions', () => {
  test('are complete, short, and differ between consecutive frames', () => {
    for (const kind of DEVICE_KIND_IDS) {
      const frames = behind(kind);
      frames.forEach(({ caption }, i) => {
        expect(caption).toMatch(/^[A-Z].*\.$/s);
        expect(caption).not.toMatch(/undefined|NaN|\[object/);
        expect(caption.length).toBeLessThan(260);
        if (i > 0) expect([kind, caption]).not.toEqual([kind, frames[i - 1]!.caption]);
      });
    }
  });
  test('name the test, its destination and its conclusion', () => {
    const frames = behind('port-restricted-cone');
    expect(hasCaption(frames, /^Mapping test I: .*40001 .*192\.0\.2\.1:3478/)).toBe(true);
    expect(hasCaption(frames, /203\.0\.113\.10:\d+, .*endpoint-independent/)).toBe(true);
    expect(hasCaption(frames, /other port, 192\.0\.2\.1:3479\.$/)).toBe(true);
    expect(hasCaption(frames, /NAT drops .*address-and-port-dependent filter/)).toBe(true);
    expect(hasCaption(frames, /^Filtering test II: .* 2 s\./)).toBe(true);
    expect(frames.at(-1)!.caption).toContain(
      'Verdict: endpoint-independent mapping, address-and-port-dependent filtering.',
    );
  });
  test('flag a wrong verdict, and no correct one', () => {
    expect(behind('restricted-cone', { fresh: false }).at(-1)!.caption).toContain(
      'But the filter is address-dependent',
    );
    expect(behind('linux').at(-1)!.caption).toContain('But Linux');
    for (const kind of DEVICE_KIND_IDS.filter((id) => !id.startsWith('linux'))) {
      expect([kind, behind(kind).at(-1)!.caption]).not.toEqual([
        kind,
        expect.stringMatching(/But |lost/),
      ]);
    }
  });
});

test('the figure finds what the command finds, in as many frames', () => {
  for (const kind of DEVICE_KIND_IDS) {
    const frames = behind(kind);
    const { mapping, filtering, frames: count } = discoverBehavior(kind, SEED);
    expect(inferBehavior(getDiscoveryClient(frames.at(-1)!.state.net).tests)).toEqual({
      mapping,
      filtering,
    });
    expect([kind, frames.length]).toEqual([kind, count]);
  }
});

test('an answer that is lost by hand is asked for again', () => {
  const frames = behind('full-cone');
  const flying = frames.find(({ caption }) =>
    caption.startsWith('The server responds from 192.0.2.2:3479'),
  );
  let { state } = discoveryEngine.step(flying!.state, { type: 'drop', packet: 'stun stun-answer' });
  expect(
    discoveryEngine.refusalReason(state, { type: 'drop', packet: 'stun stun-answer' }),
  ).toContain('not in flight');
  while (discoveryEngine.refusalReason(state, { type: 'next' }) === null) {
    state = discoveryEngine.step(state, { type: 'next' }).state;
  }
  const { tests } = getDiscoveryClient(state.net);
  expect(tests.at(-1)!.sentAt).toHaveLength(2);
  expect(inferBehavior(tests).filtering).toBe('endpoint-independent');
});

test(`random interventions preserve the invariants (${SEED})`, async () => {
  const config = fc.record({
    kind: fc.constantFrom(...DEVICE_KIND_IDS),
    patience: fc.constantFrom(400, 2000, 4000),
    fresh: fc.boolean(),
    loss: fc.constantFrom(0, 0.3),
    duplication: fc.constantFrom(0, 0.3),
    jitter: fc.constantFrom(0, 700),
  });
  const hand = fc.array(fc.nat(1_000_000), { maxLength: 12 });
  await fc.assert(
    fc.property(config, hand, fc.integer({ min: 1, max: 1 << 30 }), (more, picks, seed) => {
      let state = discoveryEngine.init({ ...DEFAULT_DISCOVERY, ...more }, seed);
      const left = [...picks];
      for (let step = 0; step < 300; step += 1) {
        const legal = discoveryEngine.enabled(state);
        const pick = step % 4 === 3 ? left.shift() : undefined;
        const next: DiscoveryAction | undefined =
          pick === undefined
            ? legal.find(({ type }) => type === 'next')
            : legal[pick % legal.length];
        if (!next) break;
        expect(discoveryEngine.refusalReason(state, next)).toBeNull();
        expect(discoveryEngine.describe(state, next)).not.toMatch(/undefined|packet \d/);
        const stepped = discoveryEngine.step(state, next);
        state = stepped.state;
        expect(findViolation(discoveryEngine, state)).toBeNull();
        expect(discoveryEngine.caption(state, stepped.events)).toMatch(/^[A-Z].*\.$/s);
        expect(discoveryEngine.caption(state, stepped.events)).not.toMatch(/undefined|NaN/);
      }
    }),
    { numRuns: scaleRuns(300), seed: SEED },
  );
});
