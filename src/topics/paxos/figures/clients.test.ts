import { expect, test } from 'vitest';
import type { FrameOf } from '#core/engine.ts';
import { findLabelledFrame } from '#core/testing/labelled-frame.ts';
import type { gameEngine } from '../engine/game/engine.ts';
import { scenarios } from '../scenarios/index.ts';
import { listToldClients } from './clients.ts';

const [GREEN, BLUE] = [0, 1];

test.each([
  // The replies are still in flight, or their proposer has crashed.
  ['one-ballot', 'chosen', []],
  ['second-proposer', 'crashed', []],
  ['one-ballot', 'learned', [GREEN]],
  ['forgotten-value', 'forgot', [GREEN]],
  ['no-phase-1', 'two-winners', [GREEN, BLUE]],
  ['late-accept', 'two-winners', [GREEN, BLUE]],
  ['any-vote', 'two-winners', [GREEN, BLUE]],
  ['forgotten-value', 'two-winners', [GREEN, BLUE]],
  ['three-columns', 'end', [BLUE]],
])('in %s at %s, the clients %j have the name', (id, label, clients) => {
  const { frame } = findLabelledFrame<FrameOf<typeof gameEngine>>(scenarios, id, label);
  expect(listToldClients(frame.state)).toEqual(clients);
});
