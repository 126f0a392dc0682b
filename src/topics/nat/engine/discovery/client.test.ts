import { describe, expect, test } from 'vitest';
import { seedRandom } from '#core/random.ts';
import type { AgentInput } from '../agents/types.ts';
import type { Endpoint } from '../net/address.ts';
import {
  type DiscoveryClientConfig,
  initialDiscoveryClientState,
  stepDiscoveryClient,
} from './client.ts';
import { STUN_ALTERNATE, STUN_PRIMARY } from './topology.ts';

const config: DiscoveryClientConfig = {
  is: 'discovery-client',
  server: STUN_PRIMARY,
  mappingPort: 40_001,
  filteringPort: 40_002,
  timeoutMs: 2000,
  pause: 100,
  test: 'rfc5780',
};
const OWN = '192.168.1.5';
const SEEN = { ip: '203.0.113.10', port: 40_001 };
const random = seedRandom(1);

const answer = (
  transaction: number,
  from: Endpoint,
  port: number,
  mapped = SEEN,
  other = STUN_ALTERNATE,
): AgentInput => ({
  kind: 'packet',
  packet: {
    id: 1,
    protocol: 'udp',
    by: 'stun',
    from,
    to: { ip: OWN, port },
    payload: { is: 'stun-answer', transaction, mapped, other },
    sentAt: 0,
    entered: [],
  },
});
const wake = (timer: string): AgentInput => ({ kind: 'wake', timer });
const applyInputs = (...inputs: readonly AgentInput[]) =>
  inputs.reduce((agent, input) => stepDiscoveryClient(config, OWN, agent, input, 0, random).agent, {
    ...initialDiscoveryClientState,
  });

describe('the client accepts only input for the running test', () => {
  const started = applyInputs(wake('next'));
  test('an answer to this question, at the port that asked, from where it was asked', () => {
    expect(started.tests.at(-1)!.finished).toBe(false);
    const state = applyInputs(wake('next'), answer(1, STUN_PRIMARY, 40_001));
    expect(state.tests.at(-1)).toMatchObject({ finished: true, response: { mapped: SEEN } });
    const others = [
      answer(2, STUN_PRIMARY, 40_001),
      answer(1, STUN_ALTERNATE, 40_001),
      answer(1, { ...STUN_PRIMARY, port: STUN_ALTERNATE.port }, 40_001),
      answer(1, STUN_PRIMARY, 40_002),
    ];
    for (const other of others) expect(applyInputs(wake('next'), other)).toEqual(started);
  });
  test('takes OTHER-ADDRESS from the first response', () => {
    const other = { ip: '198.51.100.9', port: 4000 };
    const asked = applyInputs(
      wake('next'),
      answer(1, STUN_PRIMARY, 40_001, SEEN, other),
      wake('next'),
    );
    expect(asked.tests.at(-1)).toMatchObject({ id: 'mapping-2', to: { ...other, port: 3478 } });
  });
  test('a server that ignores CHANGE-REQUEST opens no filter', () => {
    const asked = applyInputs(
      wake('next'),
      answer(1, STUN_PRIMARY, 40_001, { ip: OWN, port: 40_001 }),
      wake('next'),
      answer(4, STUN_PRIMARY, 40_002),
    );
    expect(asked.tests.at(-1)).toMatchObject({
      id: 'filtering-2',
      finished: false,
      response: null,
    });
  });
  test('timers of a test that is over do nothing', () => {
    const state = applyInputs(wake('next'), answer(1, STUN_PRIMARY, 40_001));
    for (const timer of ['again mapping-1', 'over mapping-1']) {
      const again = stepDiscoveryClient(config, OWN, state, wake(timer), 500, random);
      expect(again.agent).toBe(state);
      expect(again.effects).toEqual([]);
    }
    const second = applyInputs(wake('next'), answer(1, STUN_PRIMARY, 40_001), wake('next'));
    const stale = stepDiscoveryClient(config, OWN, second, wake('again mapping-1'), 500, random);
    expect(stale.agent).toBe(second);
  });
});
