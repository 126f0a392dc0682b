import { expect, test } from 'vitest';
import { checkClaims } from '#core/testing/check-claims.ts';
import type { Chooser } from '#core/testing/random-runs.ts';
import type { NetworkAction } from './engine/network/actions.ts';
import { findSplitTerm } from './engine/network/election.ts';
import { networkEngine } from './engine/network/engine.ts';
import {
  canElect,
  getLateVoteReason,
  hasSteppedDown,
  isReachable,
  needsTimeout,
} from './engine/network/facts.ts';
import { expandScript } from './engine/network/script.ts';
import { findObstacle, listDeliverable } from './engine/network/state.ts';
import { NETWORK_RULES, type NetworkConfig, type NetworkState } from './engine/network/types.ts';
import type { NetworkFrame } from './figures/network/network-view.ts';
import { scenarios } from './scenarios/index.ts';
import { simulator } from './simulator.ts';

const chooseConfig = (config: NetworkConfig, { draw, pick }: Chooser): NetworkConfig => ({
  ...config,
  servers: pick([3, config.servers]),
  broken: draw(3) === 0 ? null : pick([...NETWORK_RULES, 'accept-older-terms', 'forget-vote']),
});

/** Delivers any message in half of the presses. The others include the switch for the timers. */
function chooseActions({ state }: NetworkFrame, { draw, pick }: Chooser): NetworkAction[] | null {
  const messages = listDeliverable(state);
  return messages.length > 0 && draw(2) === 0 ? [{ type: 'deliver', id: pick(messages).id }] : null;
}

const hasConnectedMajority = ({ hosts }: NetworkState): boolean =>
  [true, false].some(
    (side) =>
      hosts.filter((host) => !host.isCrashed && host.isPartitioned === side).length * 2 >
      hosts.length,
  );

/** Delivers messages until none can arrive. Returns the terms in which a server was elected. */
function listElectedTerms(start: NetworkState): readonly number[] {
  const terms: number[] = [];
  let state = start;
  for (let [next] = listDeliverable(state); next; [next] = listDeliverable(state)) {
    const step = networkEngine.step(state, { type: 'deliver', id: next.id });
    const [event] = step.events;
    if (event?.kind === 'deliver' && event.outcome === 'elected') terms.push(next.term);
    state = step.state;
  }
  return terms;
}

checkClaims<NetworkFrame, NetworkConfig>(
  {
    presets: scenarios.filter(({ id }) => simulator.presets.includes(id)),
    runs: 1200,
    length: 40,
    chooseConfig,
    chooseActions,
  },
  {
    'a decided election has had a leader'({ index, events: [event] }, { frames }) {
      if (event?.kind !== 'deliver' || event.outcome !== 'late') return null;
      if (event.message.kind !== 'RequestVote reply') return null;
      if (getLateVoteReason(event) !== 'won') return null;
      const hasLed = frames
        .slice(0, index)
        .some(({ state }) =>
          state.raft.servers.some(
            ({ role, term }) => role === 'leader' && term === event.message.term,
          ),
        );
      return [true, hasLed];
    },
    'a follower has to replace a crashed leader only if no server leads, and a majority is connected'({
      state,
      events: [event],
    }) {
      if (event?.kind !== 'crash' || event.before.role !== 'leader' || !needsTimeout(state))
        return null;
      const hasLeader = state.raft.servers.some(({ role }) => role === 'leader');
      return [
        [false, true],
        [hasLeader, hasConnectedMajority(state)],
      ];
    },
    'an election can be advised exactly if a majority is connected'({ state }) {
      return [canElect(state), hasConnectedMajority(state)];
    },
    'a reconnected server can be reached if the network delivers to it'({
      state,
      events: [event],
    }) {
      if (event?.kind !== 'reconnect') return null;
      const to = event.server;
      return [
        isReachable(state, to),
        state.hosts.some((_, from) => !findObstacle(state, { from, to })),
      ];
    },
    'a server that steps down for a leader is a follower'({ state, events: [event] }) {
      if (event?.kind !== 'deliver' || event.outcome !== 'accepted') return null;
      return hasSteppedDown(state, event)
        ? ['follower', state.raft.servers[event.server]!.role]
        : null;
    },
    'the messages in flight elect nobody in the term of a split vote'({ state }) {
      const term = findSplitTerm(state);
      return term === null ? null : [false, listElectedTerms(state).includes(term)];
    },
    'an entry that still needs copies has fewer than a majority'({ state, events: [event] }) {
      if (event?.kind !== 'deliver' || event.outcome !== 'acknowledged') return null;
      const { message, server } = event;
      if (!('lastIndex' in message) || message.lastIndex <= state.raft.servers[server]!.commit)
        return null;
      const copies = state.hosts[server]!.matchIndex.filter((index) => index >= message.lastIndex);
      return [true, (copies.length + 1) * 2 <= state.hosts.length];
    },
  },
);

test('a vote that its server has forgotten still counts against a split vote', () => {
  const config = { servers: 5, broken: 'forget-vote', hasTimers: false } as const;
  const script = 'crash E; timeout A; timeout D; deliver A>BC; crash C; restart C; deliver D>C';
  const state = expandScript(config, script).reduce(
    (now, action) => networkEngine.step(now, action).state,
    networkEngine.init(config, 1),
  );
  expect([findSplitTerm(state), listElectedTerms(state)]).toEqual([null, [1]]);
});
