import { expect, test } from 'vitest';
import { findLabelledFrame } from '#core/testing/labelled-frame.ts';
import { ADDRESSES } from '../../engine/pair.ts';
import { traversalEngine } from '../../engine/traversal/engine.ts';
import { scenarios } from '../../scenarios/index.ts';
import type { TraversalFrame } from '../../scenarios/peer.ts';
import { runScenario } from '../testing/scenes.ts';
import { getFullCast } from './cast.ts';
import { createTables } from './tables.ts';

const createLastTables = (frames: readonly TraversalFrame[]) =>
  createTables(frames, frames.length - 1, getFullCast(frames[0]!.state), 4);

test('the first probe has an entry in A’s NAT, and matches none in B’s', () => {
  const { frames, frame } = findLabelledFrame<TraversalFrame>(scenarios, 'two-cones', 'dies');
  const [a, b] = createLastTables(frames.slice(0, frame.index + 1));
  expect(a!.entries).toMatchObject([
    { publicPort: ':40001', remotePort: ':3478', tone: 'plain' },
    {
      publicPort: ':40001',
      remoteAddress: ADDRESSES.b.outside,
      remotePort: ':40002',
      tone: 'used',
    },
  ]);
  expect(b).toMatchObject({ isCurrent: true, unmatchedSource: `${ADDRESSES.a.outside}:40001` });
});

test('both halves of a comparison show the table of the same device', () => {
  const { frames } = findLabelledFrame<TraversalFrame>(scenarios, 'two-cones', 'dies');
  const cast = getFullCast(frames[0]!.state);
  const findCurrent = (index: number, comparedWith?: Parameters<typeof createTables>[4]) =>
    createTables(frames, index, cast, 4, comparedWith).find(({ isCurrent }) => isCurrent)!.device;
  const shown = frames.map(({ index }) => findCurrent(index));
  expect(new Set(shown).size).toBe(2);
  expect(frames.map((frame) => findCurrent(0, { frames, frame }))).toEqual(shown);
});

test('a table shows no refusal before the packet has arrived', () => {
  const { frames, frame } = findLabelledFrame<TraversalFrame>(scenarios, 'two-cones', 'dies');
  const [, b] = createLastTables(frames.slice(0, frame.index));
  expect(b!.unmatchedSource).toBeNull();
});

test('each filter rule of a mapping shows its own time', () => {
  const frames = runScenario('idle').slice(0, 1);
  for (const action of [
    { type: 'send', host: 'a', message: 'stun' },
    { type: 'send', host: 'b', message: 'stun' },
    { type: 'wait', ms: 10_000 },
    { type: 'send', host: 'a', message: 'probe' },
    { type: 'wait', ms: 1000 },
  ] as const) {
    const last = frames.at(-1)!;
    frames.push({
      ...last,
      ...traversalEngine.step(last.state, action),
      action,
      index: frames.length,
    });
  }
  // A rule lasts 30 s from its outbound packet.
  expect(createLastTables(frames)[0]!.entries).toMatchObject([
    { remotePort: ':3478', timeLeft: '19 s' },
    { remotePort: ':40002', timeLeft: '29 s' },
  ]);
});

test('a shared NAT’s table names the owner of each entry, and omits an unused relay', () => {
  const [, carrier] = createLastTables(runScenario('same-carrier-hairpin'));
  expect(carrier!.hiddenCount).toBe(0);
  expect(carrier!.entries.map(({ owner, publicPort }) => owner + publicPort).sort()).toEqual([
    'A:40001',
    'A:40001',
    'B:40002',
    'B:40002',
  ]);
});
