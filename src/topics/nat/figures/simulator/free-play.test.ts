import { describe, expect, test } from 'vitest';
import { createDraw } from '#core/random.ts';
import { halveSize } from '#core/testing/thorough.ts';
import { getScenario } from '#core/topic.ts';
import { playRandomly } from '#player/views/testing/algorithm.ts';
import { DEVICE_KIND_IDS } from '../../engine/kinds.ts';
import { formatEndpoint } from '../../engine/net/address.ts';
import { type TraversalAction, traversalEngine } from '../../engine/traversal/engine.ts';
import { hasTraffic, listMessages } from '../../engine/traversal/manual.ts';
import { indexInFlight } from '../../engine/traversal/packets.ts';
import { listTableRows } from '../../engine/traversal/rows.ts';
import type { TraversalState } from '../../engine/traversal/types.ts';
import type { TraversalFrame } from '../../scenarios/peer.ts';
import { nat } from '../../topic.ts';
import { getFullCast } from '../network/cast.ts';
import type { NetworkScene } from '../network/draw-network.ts';
import { listPacketEvents } from '../network/history.ts';
import { listPacketActions } from '../network/packet-actions.ts';
import { createTables, type TableView } from '../network/tables.ts';
import { drawRun, listSceneFaults } from '../testing/scenes.ts';
import { countSimulatorRows, toggleTurn, WAIT_CONTROLS } from './controls.ts';

/** Returns a hole's port, without the owner and protocol that a shared wall adds. */
const readPort = (text: string): string | undefined => /:\d+/.exec(text)?.[0];

/** The simulator's picture and tables agree with the engine and the caption in random runs. */

const ACTION_COUNT = 200;
/** Each preset with a shared NAT has two runs, of which the second uses TURN. */
const SHARED_PRESETS = ['same-router', 'same-carrier', 'same-carrier-hairpin'].flatMap((id) => [
  id,
  id,
]);
const FIRST_SHARED_SEED = 100;
/** Run 88 has more ports than a wall has room for, and run 87 uses TURN with only one NAT. */
const SEEDS = [
  87,
  88,
  ...SHARED_PRESETS.map((_, i) => FIRST_SHARED_SEED + i),
  ...Array.from({ length: halveSize(24) }, (_, seed) => seed),
];

/** Lists the simulator's presses other than Step and the send buttons. */
const listDisturbances = ({ net }: TraversalState): readonly TraversalAction[] => [
  ...[...WAIT_CONTROLS, ...[...indexInFlight(net).keys()].flatMap(listPacketActions)].map(
    ({ action }) => action,
  ),
  ...Object.entries(net.tables).flatMap(([device, table]): TraversalAction[] => [
    { type: 'reboot', device },
    ...listTableRows(table).flatMap(({ key, filterRule }) =>
      filterRule ? { type: 'expire' as const, device, row: key } : [],
    ),
  ]),
];

/** Most packets arrive, so that runs reach connections and full tables. */
function play(seed: number): readonly TraversalFrame[] {
  const draw = createDraw(seed);
  const pick = <T>(items: readonly T[]): T => items[draw(items.length)]!;
  const [a, b] = [0, 1].map(() => (draw(3) === 0 ? 'symmetric' : pick(DEVICE_KIND_IDS)));
  const preset = SHARED_PRESETS[seed - FIRST_SHARED_SEED];
  const own = { ...getScenario(nat, preset ?? (seed % 3 === 0 ? 'turn' : 'idle')).config };
  const network = own.sharesLan ? own : { ...own, a, b };
  const config = preset && seed % 2 ? toggleTurn(network, network) : network;
  const sends = listMessages(config).map((sent): TraversalAction => ({ type: 'send', ...sent }));
  const start = traversalEngine.init(config, seed);
  return playRandomly(traversalEngine, start, ACTION_COUNT, (state) => {
    if (hasTraffic(state.net) && draw(8) > 0) return { type: 'next' };
    const actions = draw(4) > 0 ? sends : listDisturbances(state);
    return pick(actions.filter((each) => traversalEngine.refusalReason(state, each) === null));
  });
}

const runs = SEEDS.map((seed) => {
  const frames = play(seed);
  const cast = getFullCast(frames[0]!.state);
  return drawRun(frames, cast).map((scenes, index) => ({
    seed,
    scenes,
    frame: frames[index]!,
    caption: traversalEngine.caption(frames[index]!.state, frames[index]!.events),
    tables: createTables(frames, index, cast, countSimulatorRows(cast)),
  }));
});

interface Shown {
  readonly frame: TraversalFrame;
  readonly caption: string;
  readonly scene: NetworkScene;
  readonly tables: readonly TableView[];
}

const listPorts = (text: string): readonly string[] => text.match(/\b\d{4,5}\b|\b443\b/g) ?? [];

/** Each property lists its violations in one frame. */
const PROPERTIES: Readonly<Record<string, (shown: Shown) => readonly unknown[]>> = {
  'each port that the caption names is written somewhere'({ frame, caption, scene, tables }) {
    if (frame.events[0]?.kind === 'expire') return [];
    const texts = [
      [...scene.holes, ...scene.labels].map(({ text }) => text),
      scene.cards.map(({ fields, payload }) => [fields, payload]),
      tables.map(({ entries }) => entries.map((each) => [each.publicPort, each.remotePort])),
    ];
    const written = listPorts(JSON.stringify(texts));
    return listPorts(caption).filter((port) => !written.includes(port));
  },
  'the entry that a step uses is marked in a table, and has its hole'({ frame, scene, tables }) {
    const [event] = frame.events;
    if (event?.kind !== 'map' && event?.kind !== 'pass') return [];
    const table = tables.find(({ device }) => device === event.device);
    const entry = table?.entries.find(({ id }) => id === event.permission);
    const hasHole = scene.holes.some(
      ({ text, isUsed }) => isUsed && readPort(text) === entry?.publicPort,
    );
    return entry?.tone === 'used' && hasHole ? [] : [event.device];
  },
  'the table of a device that the caption starts with is shown': ({ frame, caption, tables }) =>
    Object.values(frame.state.net.topology.devices).flatMap(({ id, name }) =>
      caption.startsWith(name) && !tables.some(({ device }) => device === id) ? id : [],
    ),
  'each hole is a port of its device': ({ frame, scene }) =>
    scene.holes.filter(({ id, text }) => {
      const table = frame.state.net.tables[id.split(' ')[1]!];
      return table && !table.mappings.some(({ outside }) => readPort(text) === `:${outside.port}`);
    }),
  'each entry is either counted as older, or shown with its values': ({ frame, tables }) =>
    tables.filter(({ device, entries, hiddenCount }) => {
      const { now, tables: all } = frame.state.net;
      const { mappings, localFlows } = all[device]!;
      const expected = [
        ...mappings.flatMap(({ outside, filterRules }) =>
          filterRules.map((rule) => ({ ...rule, outside })),
        ),
        ...localFlows.map((flow) => ({ ...flow, remote: formatEndpoint(flow.remote) })),
      ].map(
        (row) => `:${row.outside.port} ${row.remote} ${Math.round((row.expires - now) / 1000)} s`,
      );
      const drawn = entries.map(({ publicPort, remoteAddress, remotePort, timeLeft }) =>
        `${publicPort} ${remoteAddress}${remotePort} ${timeLeft}`
          .replace('any address', '*')
          .replace(':any', ''),
      );
      const isComplete = drawn.length + hiddenCount === expected.length;
      return !isComplete || drawn.some((row) => !expected.includes(row));
    }),
  'each packet in flight is drawn': ({ frame, scene }) =>
    [...indexInFlight(frame.state.net).keys()].filter(
      (key) => !scene.packets.some((packet) => packet.key === key),
    ),
  'the card has the ports of the step’s packet'({ frame, scene: { cards } }) {
    const [event] = listPacketEvents(frame);
    if (!event || !cards[0] || frame.action?.type === 'wait') return [];
    const ports = [event.packet.from.port, event.packet.to.port];
    return cards[0].fields.filter(
      ({ value, rewritten = value }, i) => !rewritten.endsWith(`:${ports[i]}`),
    );
  },
  'a drop has its cross': ({ frame: { events }, scene }) =>
    events
      .slice(0, 1)
      .filter((event) => event.kind === 'drop')
      .filter(({ packet }) => !scene.crosses.some(({ id }) => id === `drop ${packet.id}`)),
  'the caption counts two NATs only if there are two': ({ frame, caption }) =>
    /both NATs/i.test(caption) && Object.keys(frame.state.net.tables).length < 2 ? [caption] : [],
};

test('the runs reach both kinds of path and full tables, and stay inside the picture', () => {
  const steps = runs.flat();
  expect(steps).toHaveLength(runs.length * (ACTION_COUNT + 1));
  expect(steps.some(({ frame }) => frame.state.usedPaths.direct)).toBe(true);
  expect(steps.some(({ frame }) => frame.state.usedPaths.relayed)).toBe(true);
  expect(steps.some(({ tables }) => tables.some(({ hiddenCount }) => hiddenCount > 0))).toBe(true);
  expect(steps.flatMap(({ scenes }) => listSceneFaults(scenes))).toEqual([]);
});

describe.each(['wide', 'narrow'] as const)('%s', (orientation) => {
  test.each(Object.entries(PROPERTIES))('%s', (_, listViolations) => {
    const violations = runs.flat().flatMap(({ seed, scenes, frame, caption, tables: all }) => {
      const tables = all.filter(({ isCurrent }) => isCurrent || orientation === 'wide');
      return listViolations({ frame, caption, tables, scene: scenes[orientation] }).map(
        (each) => `seed ${seed}, frame ${frame.index}: ${JSON.stringify(each)} in “${caption}”`,
      );
    });
    expect(violations.slice(0, 5)).toEqual([]);
  });
});
