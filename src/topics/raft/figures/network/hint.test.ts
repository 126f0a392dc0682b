import { expect, test } from 'vitest';
import { parseServer } from '../../engine/format.ts';
import { findSplitTerm } from '../../engine/network/election.ts';
import { networkEngine } from '../../engine/network/engine.ts';
import { expandScript, listRound } from '../../engine/network/script.ts';
import { findLeader } from '../../engine/network/state.ts';
import { suggestAction } from './hint.ts';

test.each([3, 5])('timing out each server that the hint names splits a vote of %i', (servers) => {
  let state = networkEngine.init({ servers, broken: null, hasTimers: true }, 1);
  let name: string | undefined = 'A';
  while (name) {
    state = networkEngine.step(state, { type: 'timeout', server: parseServer(name) }).state;
    name = /select ([A-E])/.exec(suggestAction(state))?.[1];
  }
  for (const action of listRound(state)) state = networkEngine.step(state, action).state;
  expect([findSplitTerm(state), findLeader(state)]).toEqual([1, null]);
});

test.each([
  ['crash B; crash C', false],
  ['partition A', true],
])('after “%s”, the leader’s hint advises an election: %s', (faults, expected) => {
  const config = { servers: 3, broken: null, hasTimers: false };
  const state = expandScript(
    config,
    `timeout A; deliver A>B; deliver B>A; ${faults}; write A`,
  ).reduce((now, action) => networkEngine.step(now, action).state, networkEngine.init(config, 1));
  expect(suggestAction(state).includes('election')).toBe(expected);
});
