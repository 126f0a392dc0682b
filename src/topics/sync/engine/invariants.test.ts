import { expect, test } from 'vitest';
import { type SyncAction, syncEngine } from './engine.ts';
import { invariants } from './invariants.ts';
import { listLostBookings } from './lost-bookings.ts';
import { runTwoBookings } from './outcomes.ts';
import { bookAny } from './script.ts';
import { createState, updateClient } from './state.ts';
import { createConfig, type Settings } from './systems.ts';
import { CLIENT_IDS, type SyncState } from './types.ts';

const NETWORK_TYPES = ['push', 'serve', 'commit', 'deliver', 'online'] as const;

/**
 * Lists the invariants that some run breaks, if each user books any seat at most once and Ada
 * disconnects at most once.
 */
function listBrokenInvariants(settings: Settings): readonly string[] {
  const broken = new Set<string>();
  const visited = new Set<string>();
  const visit = (state: SyncState, hasDisconnected: boolean): void => {
    const key = JSON.stringify([hasDisconnected, state.log, state.clients]);
    if (visited.has(key)) return;
    visited.add(key);
    for (const [name, check] of Object.entries(invariants)) if (check(state)) broken.add(name);
    const actions = CLIENT_IDS.flatMap((client): SyncAction[] => [
      ...(state.clients[client].editCount === 0 ? [bookAny(client)] : []),
      ...(client === 0 && !hasDisconnected ? [{ type: 'offline', client } as const] : []),
      ...NETWORK_TYPES.map((type) => ({ type, client })),
    ]);
    for (const action of actions) {
      if (syncEngine.refusalReason(state, action) !== null) continue;
      visit(syncEngine.step(state, action).state, hasDisconnected || action.type === 'offline');
    }
  };
  visit(createState(createConfig(settings)), false);
  return [...broken].toSorted();
}

test.each<[Settings, readonly string[]]>([
  [{ system: 'replicache' }, []],
  [{ system: 'replicache', dedupe: false }, ['once']],
  [{ system: 'replicache', sends: 'write' }, ['noOverwrite']],
  [{ system: 'convex' }, []],
  [{ system: 'convex', scan: true }, []],
  [{ system: 'electric' }, ['noOverwrite']],
  [{ system: 'electric', dropOnAck: true }, ['noOverwrite', 'ownWrites']],
  [{ system: 'livestore' }, ['noOverwrite']],
  [{ system: 'livestore', sends: 'intent' }, []],
  [{ system: 'automerge' }, ['noOverwrite']],
  [{ system: 'simpleton' }, ['noOverwrite']],
])('an exhaustive search of %j breaks exactly %j', { timeout: 30_000 }, (settings, expected) => {
  expect(listBrokenInvariants(settings)).toEqual(expected);
});

test('convergence fails for a phone that has missed an update', () => {
  const { state } = runTwoBookings({ system: 'replicache' }, 0).at(-1)!;
  expect(invariants.convergence(state)).toBeNull();
  expect(invariants.convergence(updateClient(state, 1, { cursor: 1 }))).toMatch(/Ben/);
});

test('in Automerge the lost booking is Ada’s, even if her write reaches the server last', () => {
  const { state } = runTwoBookings({ system: 'automerge' }, 1).at(-1)!;
  expect(listLostBookings(state)).toMatchObject([{ seat: 0, loser: { client: 0 } }]);
  expect(invariants.noOverwrite(state)).toMatch(/Ada/);
});
