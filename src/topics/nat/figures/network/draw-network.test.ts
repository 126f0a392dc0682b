import { describe, expect, test } from 'vitest';
import { halveSize } from '#core/testing/thorough.ts';
import { labelFrames } from '#core/timeline.ts';
import { getScenario } from '#core/topic.ts';
import { DEVICE_KIND_IDS } from '../../engine/kinds.ts';
import { ADDRESSES } from '../../engine/pair.ts';
import { getConnection } from '../../engine/traversal/connection.ts';
import { type TraversalAction, traversalEngine } from '../../engine/traversal/engine.ts';
import { hasTraffic } from '../../engine/traversal/manual.ts';
import { TURN_MESSAGES } from '../../engine/traversal/turn.ts';
import type { TraversalConfig } from '../../engine/traversal/types.ts';
import type { TraversalFrame } from '../../scenarios/peer.ts';
import { nat } from '../../topic.ts';
import { getDistance } from '../picture/geometry.ts';
import type { Scene } from '../picture/scene.ts';
import { toggleTurn } from '../simulator/controls.ts';
import { PRESET_IDS, playAtRandom } from '../testing/runs.ts';
import { drawRun, listSceneFaults, runScenario } from '../testing/scenes.ts';
import { findCast, getFullCast } from './cast.ts';

const ORIENTATIONS = ['wide', 'narrow'] as const;

function drawAt(id: string, label: string) {
  const frames = runScenario(id);
  return drawRun(frames, findCast(frames))[labelFrames(getScenario(nat, id), frames)[label]!]!;
}

/** Takes an action, and with `delivers` lets all traffic arrive. */
function act(
  frames: readonly TraversalFrame[],
  action: TraversalAction,
  delivers = true,
): readonly TraversalFrame[] {
  const step = traversalEngine.step(frames.at(-1)!.state, action);
  const longer = [...frames, { ...step, action, index: frames.length }];
  return delivers && hasTraffic(step.state.net) ? act(longer, { type: 'next' }) : longer;
}

const havePipesJoined = ({ pipes }: Scene): boolean =>
  pipes.some((a) =>
    pipes.some((b) => a.side === 'a' && b.side === 'b' && getDistance(a.to, b.to) < 12),
  );

test.each(PRESET_IDS)(
  'every frame of %s is inside the picture, with a card for its packet',
  (id) => {
    const frames = runScenario(id);
    const run = drawRun(frames, findCast(frames));
    expect(run.flatMap(listSceneFaults)).toEqual([]);
    const withPacket = frames.filter(({ events }) => events.some((event) => 'packet' in event));
    for (const { index, events } of withPacket) {
      const { kind, packet } = events.findLast((event) => 'packet' in event)!;
      const hasArrived = kind === 'receive' && packet.by === 'relay';
      const count = hasArrived && packet.payload.is === 'relayed' ? 0 : 1;
      expect(run[index]!.narrow.cards, `frame ${index}`).toHaveLength(count);
    }
  },
);

test('so is every frame of random runs', () => {
  for (let seed = 0; seed < halveSize(12); seed += 1) {
    const frames = playAtRandom(seed);
    expect(drawRun(frames, getFullCast(frames[0]!.state)).flatMap(listSceneFaults)).toEqual([]);
  }
});

describe.each(ORIENTATIONS)('%s', (orientation) => {
  // RFC 5128 §3.3: only endpoint-independent mappings let two filters by port match.
  test.each([
    ['port-restricted-cone', 'port-restricted-cone', true],
    ['linux', 'firewall', true],
    ['symmetric', 'port-restricted-cone', false],
    ['port-restricted-cone', 'symmetric', false],
    ['symmetric', 'symmetric', false],
  ] as const)('the pipes of %s and %s join: %s', (a, b, connects) => {
    const { config, seed } = getScenario(nat, 'idle');
    const state = traversalEngine.init({ ...config, a, b }, seed);
    let frames: readonly TraversalFrame[] = [{ index: 0, state, action: null, events: [] }];
    for (const message of ['stun', 'probe'] as const)
      for (const host of ['a', 'b'] as const) frames = act(frames, { type: 'send', host, message });
    const scene = drawRun(frames, getFullCast(state)).at(-1)![orientation];
    expect(havePipesJoined(scene)).toBe(connects);
    expect(scene.lines.some(({ kind }) => kind === 'working')).toBe(connects);
    expect(scene.crosses).toHaveLength(connects ? 0 : 2);
  });

  test('the label of a mapping that accepts anyone is beside its hole', () => {
    const frames = runScenario('same-carrier-mapped');
    const { labels, holes } = drawRun(frames, findCast(frames)).at(-1)![orientation];
    const open = holes.filter(({ isOpen }) => isOpen);
    expect(open).toHaveLength(2);
    for (const hole of open) {
      const label = labels.find(({ kind, text }) => kind === hole.side && text.endsWith('anyone'))!;
      expect(getDistance(label, hole)).toBeLessThan(60);
    }
  });

  test('a hole in a shared wall has one owner, and names it', () => {
    const frames = runScenario('same-carrier');
    const { holes } = drawRun(frames, getFullCast(frames[0]!.state)).at(-1)![orientation];
    const shared = holes.filter(({ id }) => id.startsWith('hole carrier'));
    // A's TCP mapping and B's UDP mapping both have port 40002.
    expect(shared.map(({ text }) => text).sort()).toEqual([
      'A :40001',
      'A :40002 TCP',
      'B :40002',
      'B :40003 TCP',
    ]);
  });

  test.each([
    ['same-carrier', 'no hairpinning'],
    ['same-carrier-hairpin', 'hairpin'],
  ])('the turn at the shared wall of %s is labelled “%s”', (id, text) => {
    const frames = runScenario(id);
    const { labels } = drawRun(frames, getFullCast(frames[0]!.state)).at(-1)![orientation];
    expect(labels.filter((label) => label.text.includes('hairpin'))).toMatchObject([{ text }]);
  });

  test('a hole keeps its place while other holes open', () => {
    const frames = runScenario('home-and-phone');
    const holes = drawRun(frames, findCast(frames)).flatMap((scenes) => scenes[orientation].holes);
    const places = new Set(holes.map(({ id, x, y }) => `${id} ${x} ${y}`));
    expect(places.size).toBe(new Set(holes.map(({ id }) => id)).size);
    expect(places.size).toBe(5);
  });

  test('the cross of a packet that the reader drops is where the packet was', () => {
    const frames = runScenario('idle');
    const cast = getFullCast(frames[0]!.state);
    const drops = drawRun(frames, cast).flatMap((scenes, index) =>
      scenes[orientation].packets.flatMap((packet) => (packet.key ? { index, packet } : [])),
    );
    expect(drops.length).toBeGreaterThan(20);
    for (const { index, packet } of drops) {
      const dropped = act(frames.slice(0, index + 1), { type: 'drop', packet: packet.key! }, false);
      const { crosses } = drawRun(dropped, cast).at(-1)![orientation];
      expect(crosses, `frame ${index}`).toContainEqual(
        expect.objectContaining({ x: packet.x, y: packet.y }),
      );
    }
  });
});

test('the source is rewritten as the packet passes the hole', () => {
  const [before, after] = [drawAt('stun', 'mapped').wide, drawAt('stun', 'rewritten').wide];
  const [hole] = after.holes;
  expect(before.holes).toEqual([hole]);
  expect([before, after].map(({ tokens }) => Math.sign(tokens[0]!.x - hole!.x))).toEqual([-1, 1]);
  const source = { name: 'src', value: `${ADDRESSES.a.host}:40001` };
  expect(before.cards[0]!.fields[0]).toEqual(source);
  expect(after.cards[0]!.fields[0]).toEqual({
    ...source,
    rewritten: `${ADDRESSES.a.outside}:40001`,
  });
});

test('an unsolicited probe ends at B’s wall, in a picture without servers', () => {
  const { nodes, holes, crosses, walls } = drawAt('call', 'dropped').wide;
  expect(nodes.filter(({ id }) => id.startsWith('server'))).toEqual([]);
  expect(holes).toMatchObject([{ side: 'a' }]);
  expect(crosses).toHaveLength(1);
  expect(Math.abs(crosses[0]!.x - walls[1]!.from.x)).toBeLessThan(40);
});

test('every what-if of that probe is drawn', () => {
  const frames = runScenario('call');
  for (const { index, state } of frames)
    for (const action of traversalEngine.enabled(state)) {
      const run = act(frames.slice(0, index + 1), action);
      expect(drawRun(run, findCast(run)).flatMap(listSceneFaults)).toEqual([]);
    }
});

test('a filter by address is a funnel, and a port mapping is an open hole', () => {
  expect(drawAt('learned', 'enters').wide.funnels).toMatchObject([{ side: 'b' }]);
  const open = drawAt('asked-port', 'enters').wide.holes.filter(({ isOpen }) => isOpen);
  expect(open).toMatchObject([{ side: 'a', text: ':40001', isUsed: true }]);
});

test('a pipe fades with its timer, and goes with its entry', () => {
  const connected = runScenario('idle');
  const strengths = [1, 15_000, 29_000, 31_000].map((ms) => {
    const frames = act(connected, { type: 'wait', ms });
    const { pipes } = drawRun(frames, getFullCast(frames[0]!.state)).at(-1)!.wide;
    return pipes.findLast(({ side }) => side === 'b')?.strength ?? 0;
  });
  expect(new Set(strengths).size).toBe(4);
  expect(strengths).toEqual(strengths.toSorted((a, b) => b - a));
  expect(strengths.at(-1)).toBe(0);
});

test('a teaching figure shows the relay only once it carries data', () => {
  const countHoles = (label: string) => drawAt('hard-and-easy', label).wide.holes.length;
  expect(['wrong-port', 'end'].map(countHoles)).toEqual([3, 5]);
});

test.each(['ab', 'ba'] as const)(
  'the reader takes over the probes of two cones in the order %s',
  (order) => {
    const all = runScenario('two-cones');
    let frames: readonly TraversalFrame[] = all.slice(
      0,
      labelFrames(getScenario(nat, 'two-cones'), all).signalled! + 1,
    );
    const connections = [...order].map((host) => {
      frames = act(frames, { type: 'probe', host: host as 'a' | 'b' });
      return getConnection(frames.at(-1)!.state);
    });
    expect(connections).toEqual(['none', 'direct']);
    const senders = frames.flatMap(({ events }) =>
      events.flatMap((event) =>
        event.kind === 'emit' && event.packet.payload.is === 'probe' ? event.host : [],
      ),
    );
    expect(senders).toEqual([...order]);
  },
);

describe('with TURN switched on', () => {
  /** Sends those of the four messages that are possible. */
  function exchange(config: TraversalConfig): readonly TraversalFrame[] {
    const state = traversalEngine.init(toggleTurn(config, config), 7);
    let frames: readonly TraversalFrame[] = [{ index: 0, state, action: null, events: [] }];
    for (const message of TURN_MESSAGES) {
      const action = { type: 'send', ...message } as const;
      if (!traversalEngine.refusalReason(frames.at(-1)!.state, action))
        frames = act(frames, action);
    }
    return frames;
  }

  // RFC 8656 §3.1: the client may use TCP, but the server reaches the peer by UDP.
  test('any two NATs connect, unless the peer has no UDP', () => {
    for (const a of DEVICE_KIND_IDS)
      for (const b of DEVICE_KIND_IDS) {
        const { state } = exchange({ ...getScenario(nat, 'idle').config, a, b }).at(-1)!;
        expect(getConnection(state), `${a}, ${b}`).toBe(b === 'udp-blocked' ? 'none' : 'relayed');
      }
  });

  test.each(PRESET_IDS.filter((id) => !id.startsWith('turn')))(
    '%s connects, and is drawn',
    (id) => {
      const { config } = getScenario(nat, id);
      const frames = exchange(config);
      expect(getConnection(frames.at(-1)!.state)).toBe('relayed');
      expect(drawRun(frames, getFullCast(frames[0]!.state)).flatMap(listSceneFaults)).toEqual([]);
      expect(toggleTurn(frames[0]!.state.config, config)).toEqual(config);
    },
  );
});
