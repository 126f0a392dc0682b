import * as v from 'valibot';
import { expect, test } from 'vitest';
import { withCustomConfig } from '#core/engine.ts';
import { openTimeline } from '#core/timeline.ts';
import { getScenario } from '#core/topic.ts';
import { describeSteps, readRun } from '#player/views/testing/algorithm.ts';
import { formatEndpoint } from '../../engine/net/address.ts';
import { pairConfigSchema } from '../../engine/traversal/config-schema.ts';
import type { traversalEngine } from '../../engine/traversal/engine.ts';
import type { TraversalFrame } from '../../scenarios/peer.ts';
import { nat } from '../../topic.ts';
import { PRESET_IDS, playAtRandom } from '../testing/runs.ts';
import { runScenario } from '../testing/scenes.ts';
import source from './algorithm-source.ts';

function runChanged(id: string, change: object): readonly TraversalFrame[] {
  const scenario = getScenario(nat, id);
  return openTimeline(withCustomConfig(scenario, { ...scenario.config, ...change })).branches[0]!
    .frames;
}

const runs = [
  ...PRESET_IDS.map((id) => runScenario(id)),
  ...Array.from({ length: 24 }, (_, seed) => playAtRandom(seed)),
  runChanged('shared-port', { rules: { a: { ports: 'static' } } }),
  runChanged('udp-blocked', { portMapping: ['a'] }),
  runChanged('hard-and-hard', { forwards: ['a'] }),
];
const steps = runs.flatMap((frames) => readRun(source, frames));

test('a step marks a line exactly if a device handles a packet, or an entry expires', () => {
  const wrong = steps.filter(({ ran, frame: { events, state, action } }) => {
    const isDeviceStep = events.some((event) => {
      if (event.kind === 'expire') return true;
      if (action?.type === 'wait') return false;
      if (event.kind !== 'drop') return ['map', 'pass', 'rewrite', 'grant'].includes(event.kind);
      return (
        event.where in state.net.tables && !['by-hand', 'no-socket'].includes(event.reason.code)
      );
    });
    return isDeviceStep !== ran.length > 0;
  });
  expect(describeSteps(wrong)).toEqual([]);
});

test('each line that is not a declaration runs somewhere', () => {
  const ran = new Set(steps.flatMap((step) => step.ran));
  expect(
    source.lines.filter(({ id, depth }) => depth > 0 && !id.startsWith('state') && !ran.has(id)),
  ).toEqual([]);
});

test('the values agree with the tables and the packets', () => {
  for (const { before, frame, ran, values } of steps) {
    if (frame.action?.type === 'wait') continue;
    const count = ({ net }: typeof before) =>
      Object.values(net.tables).flatMap(({ mappings }) => mappings).length;
    const creates = ran.includes('create') || ran.includes('forward');
    if (!ran.includes('request')) expect(creates).toBe(count(frame.state) > count(before));
    const [event] = frame.events;
    if (event?.kind === 'rewrite' && event.way === 'out')
      expect(values['out-send']).toBe(formatEndpoint(event.packet.from));
    if (ran.includes('drop')) expect(frame.events.map(({ kind }) => kind)).toContain('drop');
  }
  expect(JSON.stringify(steps.map(({ values }) => values))).not.toMatch(/undefined|NaN/);
});

test('each menu shows the running device, and each option changes that rule alone', () => {
  const settings = source.lines.flatMap((line) => ('setting' in line ? line.setting : []));
  for (const id of ['two-cones', 'double-nat', 'same-carrier']) {
    const frames = runScenario(id);
    for (const frame of frames) {
      const [event] = frame.events;
      if (event?.kind !== 'map' || !event.made) continue;
      const { name, rules } = frame.state.net.topology.devices[event.device]!;
      for (const setting of settings) {
        const menu = source.getMenu(frame, setting)!;
        expect([menu.value, menu.name]).toEqual([
          String(rules[setting]),
          expect.stringContaining(name),
        ]);
        for (const option of Object.keys(menu.options)) {
          const config = v.parse(pairConfigSchema, menu.withValue(option));
          const { devices } = getScenario(nat, id).engine.init(config, 1).net.topology;
          const { [setting]: value, ...others } = devices[event.device].rules;
          expect(String(value)).toBe(option);
          expect(rules).toMatchObject(others);
        }
      }
    }
  }
});

test('a chosen device has its own menus in every frame, and only its own steps', () => {
  const frames = runScenario('hard-and-easy');
  const [a, b] = source.listParties(frames[0]!.state).map((party) => party.source);
  const mappings = frames.map((frame) =>
    [a, b].map((each) => each!.getMenu(frame, 'mapping')!.value),
  );
  expect(new Set(mappings.map(String))).toEqual(
    new Set(['address-and-port-dependent,endpoint-independent']),
  );
  for (const { frame, ran } of readRun<typeof traversalEngine>(b!, frames)) {
    const [event] = frame.events;
    if (event?.kind === 'map') expect(ran.length > 0).toBe(event.device === 'nat-b');
  }
});

test('a port that is forwarded to A is not given to its neighbour', () => {
  const frames = runChanged('shared-port', { a: 'full-cone', rules: {}, forwards: ['a'] });
  const { devices, hosts } = frames[0]!.state.net.topology;
  const { port } = devices['nat-a']!.forwards![0]!;
  const ofNeighbour = frames
    .flatMap(({ state }) => state.net.tables['nat-a']!.mappings)
    .filter(({ inside }) => inside.ip === hosts.c!.ip);
  expect(ofNeighbour.map(({ inside }) => inside.port)).toContain(port);
  expect(ofNeighbour.map(({ outside }) => outside.port)).not.toContain(port);
  expect(readRun(source, frames).map(({ values }) => values.reserve)).toContain(`:${port}`);
});
