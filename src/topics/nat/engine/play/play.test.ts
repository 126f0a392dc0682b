import fc from 'fast-check';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { findViolation } from '../../../../lab/engine.ts';
import { scaleRuns } from '../../../../lab/testing/thorough.ts';
import { KIND_IDS } from '../kinds.ts';
import { show } from '../net/address.ts';
import { schedule } from '../net/step.ts';
import type { NetEvent } from '../net/types.ts';
import { CARRIER, PLAIN, rulesOf } from '../pair.ts';
import { anyCarriers } from '../testing/carriers.ts';
import { type Axis, axesOf, changedRules, withAxis } from './axes.ts';
import { playEngine } from './engine.ts';
import { over } from './legal.ts';
import { alternatives, CHANGES, settingsOf } from './settings.ts';
import { pairShape } from './shape.ts';
import type { PlayConfig, PlayState } from './types.ts';

const SEED = 20_261_121;

interface Frame {
  readonly state: PlayState;
  readonly events: readonly NetEvent[];
  readonly said: string;
}

const pair = (more: Partial<PlayConfig>): PlayConfig => ({
  ...PLAIN,
  offersHost: false,
  until: 120_000,
  ...more,
});

function played(more: Partial<PlayConfig>, seed = 7): readonly Frame[] {
  let state = playEngine.init(pair(more), seed);
  const frames: Frame[] = [{ state, events: [], said: playEngine.caption(state, []) }];
  while (over(state) === null) {
    const { state: next, events } = playEngine.step(state, { type: 'next' });
    state = next;
    frames.push({ state, events, said: playEngine.caption(state, events) });
  }
  return frames;
}

const said = (frames: readonly Frame[], words: RegExp): number =>
  frames.findIndex((frame) => words.test(frame.said));

describe('two port-restricted cones', () => {
  const frames = played({});
  test('the first probe dies, the second is let in, since the first had gone out', () => {
    const dies = said(frames, /^B’s NAT has no row for A, so A’s probe dies there/);
    const enters = said(frames, /^A’s NAT lets B’s probe in: its own side has written to/);
    expect(dies).toBeGreaterThan(0);
    expect(enters).toBeGreaterThan(dies);
    expect(frames.at(-1)!.said).toContain('through punched holes');
  });
  test('the times are those of the wires: 42 ms to the other’s device', () => {
    const at = (words: RegExp) => frames[said(frames, words)]!.state.net.now;
    const sent = at(/^A’s probe leaves for/);
    expect(at(/so A’s probe dies there/) - sent).toBe(42);
    expect(at(/^B’s probe leaves for/) - sent).toBe(50);
  });
  test('every frame says something, and what it says is about one thing', () => {
    for (const { said: words } of frames) {
      expect(words).toMatch(/^[A-Z“].*\.$/s);
      expect(words).not.toMatch(/undefined|NaN|\[object/);
    }
  });
});

test('a hole that was opened a minute ago is closed; trying again opens it', () => {
  const late = { waits: { a: 0, b: 60_000 }, interval: 500 };
  const once = played({ ...late, rounds: 1 });
  expect(once.at(-1)!.said).not.toContain('through');
  const closed = once.find(({ events }) => events.some((e) => e.kind === 'expire'));
  expect(closed?.said).toContain('no longer lets in');
  const again = played({ ...late, rounds: 200 });
  expect(again.at(-1)!.said).toContain('through punched holes');
});

describe('by hand', () => {
  const frames = played({});
  const flying = frames.find(({ said: words }) => words.startsWith('A’s probe leaves as'))!;
  const packet = flying.state.net.queue.find((task) => task.do === 'cross')!;
  const id = packet.do === 'cross' ? packet.packet.id : 0;
  const key = 'a probe';
  test('a packet is lost, held back, or doubled', () => {
    const lost = playEngine.step(flying.state, { type: 'drop', packet: key });
    expect(playEngine.caption(lost.state, lost.events)).toContain('dropped by hand');
    expect(playEngine.refusalReason(lost.state, { type: 'drop', packet: key })).toContain(
      'not under way',
    );
    const late = playEngine.step(flying.state, { type: 'delay', packet: key, by: 100 });
    const moved = late.state.net.queue.find((t) => t.do === 'cross' && t.packet.id === id)!;
    expect(moved.at).toBe(packet.at + 100);
    const twice = playEngine.step(flying.state, { type: 'duplicate', packet: key });
    const copies = twice.state.net.queue.filter((t) => t.do === 'cross' && t.packet.id === id);
    expect(copies).toHaveLength(2);
  });
  test('a row that is expired lets nothing in', () => {
    const { mappings } = flying.state.net.tables['nat-a']!;
    const row = `udp ${show(mappings[0]!.inside)} to * from ${mappings[0]!.permissions.at(-1)!.remote}`;
    let { state } = playEngine.step(flying.state, { type: 'expire', device: 'nat-a', row });
    const events: NetEvent[] = [];
    while (over(state) === null) {
      const step = playEngine.step(state, { type: 'next' });
      state = step.state;
      events.push(...(step.events as NetEvent[]));
    }
    const dead = events.filter((e) => e.kind === 'drop').map((e) => e.where);
    expect(dead.slice(0, 2)).toEqual(['nat-b', 'nat-a']);
  });
});

describe('a router that restarts', () => {
  const asked = { a: 'symmetric', b: 'symmetric', portMapping: ['a'] } as const;
  const flown = played(asked);
  /** B’s probe is before its door. */
  const sent = flown.findIndex(({ state: { net } }) => {
    const [due] = net.queue;
    return (
      due?.do === 'cross' &&
      due.target === 'nat-a' &&
      due.packet.by === 'b' &&
      due.packet.payload.is === 'probe'
    );
  });
  const reboot = { type: 'reboot', device: 'nat-a' } as const;
  /** From the restart on, to its end. */
  const after = () => {
    let { state, events } = playEngine.step(flown[sent]!.state, reboot);
    const words = [playEngine.caption(state, events)];
    while (over(state) === null) {
      ({ state, events } = playEngine.step(state, { type: 'next' }));
      words.push(playEngine.caption(state, events));
    }
    return words;
  };
  test('tells so those it had given a port to; they ask again, and tell the other', () => {
    const words = after();
    const first = (test: RegExp) => words.findIndex((w) => test.test(w));
    const told = first(/has restarted, says A’s NAT/);
    const again = first(/request for a port leaves for/);
    const dies = first(/^A’s NAT has no row for B, so B’s probe dies there/);
    const hears = first(/^B hears where A can be tried/);
    expect(words[0]).toContain('its table is empty');
    for (const [one, other] of [
      [0, dies],
      [dies, told],
      [told, again],
      [again, hears],
    ] as const) {
      expect(other, words.join('\n')).toBeGreaterThan(one);
    }
    expect(words.at(-1)).toContain('A and B meet');
  });
  test('an epoch that has gone on as the client’s clock did is no restart', () => {
    const granted = flown.find(({ events }) => events.some((e) => e.kind === 'grant'))!;
    const calm = schedule(granted.state.net, { do: 'announce', device: 'nat-a' }, 5);
    let state: PlayState = { ...granted.state, net: calm };
    const asked: number[] = [];
    let heard = 0;
    while (over(state) === null) {
      const step = playEngine.step(state, { type: 'next' });
      state = step.state;
      for (const e of step.events) {
        if (e.kind === 'emit' && e.packet.payload.is === 'port-request') asked.push(e.packet.id);
        if (e.kind === 'receive' && e.packet.payload.is === 'port-announce') heard += 1;
      }
    }
    expect([heard, asked]).toEqual([1, []]);
  });
  test('has nobody to tell where no port was asked for', () => {
    const { state } = playEngine.step(played({})[12]!.state, reboot);
    const announces = state.net.queue.filter((task) => task.do === 'announce');
    expect(announces).toEqual([]);
  });
});

describe('one axis at a time', () => {
  const turn = (config: PlayConfig, axis: Axis, value: string, side: 'a' | 'b' = 'b') =>
    withAxis(config, { side, axis, value });
  const cones = pair({ offersHost: true });
  const outcome = (config: PlayConfig) => played(config).at(-1)!.said;
  test('a preset is nothing but its axes', () => {
    const mapped = turn(cones, 'mapping', 'address-and-port-dependent');
    const random = turn(mapped, 'ports', 'random');
    const symmetric = CHANGES.kind(cones, { side: 'b', kind: 'symmetric' });
    expect(rulesOf(random, 'b')).toEqual(rulesOf(symmetric, 'b'));
    expect(outcome(random)).toBe(outcome(symmetric));
  });
  test('two that map by destination and let in anybody meet, though neither is easy', () => {
    let config = cones;
    for (const side of ['a', 'b'] as const) {
      config = turn(config, 'mapping', 'address-and-port-dependent', side);
      config = turn(config, 'ports', 'random', side);
    }
    expect(outcome(config)).toContain('No way was found');
    for (const side of ['a', 'b'] as const) {
      config = turn(config, 'filtering', 'endpoint-independent', side);
    }
    expect(outcome(config)).toContain('at an address that nobody had offered');
  });
  test('is named before anything is sent, and forgotten with the next kind', () => {
    const changed = turn(cones, 'filtering', 'address-dependent');
    expect(played(changed)[0]!.said).toContain(
      'in front of B: port-restricted cone that lets in by address. Nothing has been sent.',
    );
    expect(changedRules(changed, 'b')).toEqual(['lets in by address']);
    const again = CHANGES.kind(changed, { side: 'b', kind: 'full-cone' });
    expect(changedRules(again, 'b')).toEqual([]);
  });
  test.each([
    [{}, ['mapping', 'filtering', 'ports', 'input']],
    [{ b: 'none' }, []],
    [{ b: 'firewall' }, ['filtering', 'input']],
  ] as const)('%j: %j can be set', (config, axes) => {
    expect(axesOf(pair(config), 'b')).toEqual(axes);
  });
  test('an axis has no other value than its own', () => {
    expect(v.is(pairShape, turn(cones, 'filtering', 'address-dependent'))).toBe(true);
    expect(v.is(pairShape, turn(cones, 'mapping', 'by the moon'))).toBe(false);
  });
});

test('who asks a device for a port that is not there, asks the servers all the same', () => {
  const frames = played({ a: 'none', portMapping: ['a'] });
  expect(said(frames, /^A’s STUN request leaves/)).toBeGreaterThan(0);
  expect(frames.at(-1)!.said).toContain('A and B meet');
});

const RUNS = 400;
/** The runs after the first fifth in which a packet is dropped as in none before. */
const RARE = [119, 154, 168, 296, 344];

test('random pairs, hands in the wheels: every frame keeps the promises, every drop has a reason', () => {
  const kind = fc.constantFrom(...KIND_IDS);
  const config = fc.record({
    a: kind,
    b: kind,
    carriers: anyCarriers,
    portMapping: fc.subarray(['a', 'b'] as const),
    relay: fc.boolean(),
    servers: fc.constantFrom(1 as const, 2 as const),
  });
  const hand = fc.array(fc.nat(1_000_000), { maxLength: 12 });
  const anySeed = fc.integer({ min: 1, max: 1 << 30 });
  const all = fc.sample(fc.tuple(config, hand, anySeed), { numRuns: RUNS, seed: SEED });
  const examples = all.filter((_, i) => i < scaleRuns(RUNS) || RARE.includes(i));
  fc.assert(
    fc.property(config, hand, anySeed, (more, picks, seed) => {
      let state = playEngine.init({ ...PLAIN, until: 20_000, rounds: 3, ...more }, seed);
      const left = [...picks];
      for (let step = 0; step < 400; step += 1) {
        const legal = playEngine.enabled(state);
        const pick = step % 5 === 4 ? left.shift() : undefined;
        const action = pick === undefined ? legal[0] : legal[pick % legal.length];
        if (!action || (action.type !== 'next' && pick === undefined)) break;
        expect(playEngine.refusalReason(state, action)).toBeNull();
        expect(playEngine.describe(state, action)).not.toMatch(/undefined|packet \d/);
        const next = playEngine.step(state, action);
        expect(next.state.net.now).toBeGreaterThanOrEqual(state.net.now);
        state = next.state;
        expect(findViolation(playEngine, state)).toBeNull();
        const words = playEngine.caption(state, next.events);
        expect(words).not.toMatch(/undefined|NaN/);
        for (const event of next.events) {
          if (event.kind === 'drop') expect(event.reason.code).toBeTruthy();
          if (event.kind === 'pass') expectPermitted(state, event);
        }
      }
    }),
    { numRuns: examples.length, examples },
  );
});

/** What a filter let in was allowed in by a row of its table, for just that sender. */
function expectPermitted(
  { net }: PlayState,
  { device, packet, mapping, permission }: Extract<NetEvent, { kind: 'pass' }>,
): void {
  const row = net.tables[device]!.mappings.find(({ id }) => id === mapping)!;
  expect(row.outside).toEqual(packet.to);
  if (row.asked) return;
  const { remote } = row.permissions.find(({ id }) => id === permission)!;
  const { ip, port } = packet.from;
  expect(['*', ip, `${ip}:${port}`]).toContain(remote);
}

describe('what can be tried beside what is shown', () => {
  const neighbours = pair({ carriers: { shared: CARRIER }, rounds: 2 });
  /** The last of a pair’s settings that each alternative changes. */
  const offered = (config: PlayConfig) =>
    alternatives(config).map((other) =>
      settingsOf(other).find((setting) => !settingsOf(config).includes(setting)),
    );
  test('is what people want to switch on, until it is on', () => {
    expect(offered(neighbours)).toEqual([
      'Let A ask its router for a port',
      'Let B ask its router for a port',
      'Let carrier’s NAT turn packets round',
      'Give them a relay',
      'Let them offer their own addresses',
    ]);
    let config = neighbours;
    while (alternatives(config).length > 0) config = alternatives(config)[0]!;
    expect(v.is(pairShape, config)).toBe(true);
    expect(offered(pair({ a: 'none', relay: true }))).toEqual(['Let B ask its router for a port']);
  });
  test('is a way where there was none', () => {
    const alone = pair({ a: 'symmetric', b: 'symmetric', rounds: 1 });
    expect(played(alone).at(-1)!.said).toContain('No way was found');
    expect(played(CHANGES.relay(alone)).at(-1)!.said).toContain('over the relay');
    expect(played(neighbours).at(-1)!.said).toContain('No way was found');
    expect(played(CHANGES.hairpin(neighbours)).at(-1)!.said).toContain('through punched holes');
  });
});
