import { expect, test } from 'vitest';
import { caption } from '../../engine/captions.ts';
import { invariants } from '../../engine/invariants.ts';
import type { UpdateEvent } from '../../engine/rebase.ts';
import { act, book, bookAny, runScript } from '../../engine/script.ts';
import { createState } from '../../engine/state.ts';
import { createConfig } from '../../engine/systems.ts';
import { layOutCards } from './card-rows.ts';
import { findFocus, listPhoneCards } from './view.ts';

/** Ada is offline, while each user books seat 2 and then any seat twice. */
const run = (sends: 'intent' | 'write') =>
  runScript(createState(createConfig({ system: 'replicache', sends })), [
    'settle',
    ...act(0, 'offline'),
    ...([0, 1] as const).flatMap((id) => [book(id, 1), bookAny(id), bookAny(id)]),
    'settle',
    ...act(0, 'online', 'serve', 'deliver'),
    'settle',
  ]);

test('the captions and the violation name all three lost seats', () => {
  const steps = run('write');
  const update = steps.findLast(({ event }) => event.kind === 'update' && event.client === 1)!;
  expect(invariants.noOverwrite(update.state)).toMatch(/Ben.*1, 2,? and 3/);
  expect(caption(update.state, [update.event])).toMatch(/1, 2,? and 3/);
});

test('a rebase names the booking that moves, and counts those that fail', () => {
  const { state, event } = run('intent').find(({ event }) => event.kind === 'rebase')!;
  expect(caption(state, [event])).toMatch(/seat 4.*\b2 other/);
  const box = { x: 0, y: 0, width: 50, height: 43 };
  const { rows } = layOutCards(
    listPhoneCards(state, 0),
    box,
    findFocus(state, event as UpdateEvent),
  );
  expect(rows).toMatchObject([{ card: { summary: expect.stringContaining('seat 4') } }]);
});

test('a rebase puts the new entries before the pending changes, which keep their identity', () => {
  const steps = run('intent');
  const at = steps.findIndex(({ event }) => event.kind === 'rebase');
  const list = (index: number) =>
    listPhoneCards(steps.at(index)!.state, 0).map(({ key, tone }) => `${key} ${tone}`);
  const mark = (keys: string, tone: string) => keys.split(' ').map((key) => `${key} ${tone}`);
  expect(list(at - 1)).toEqual(mark('A1 A2 A3', 'pending'));
  expect(list(at)).toEqual([...mark('B1 B2 B3', 'confirmed'), ...mark('A1 A2 A3', 'pending')]);
  expect(list(-1)).toEqual(mark('B1 B2 B3 A1 A2 A3', 'confirmed'));
});
